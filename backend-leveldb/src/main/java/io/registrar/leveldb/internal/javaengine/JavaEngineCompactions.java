package io.registrar.leveldb.internal.javaengine;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import java.io.Closeable;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Makes the first failure of one database permanent: no compaction begins after it, and
 * a write that waits for one fails. It supplies the port's executor and its lock. Thread-safe.
 *
 * @hidden
 */
public final class JavaEngineCompactions {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition progress = lock.newCondition();

  /** Tells the database's failure. Null until its constructor has returned. */
  private volatile @Nullable Supplier<Optional<RuntimeException>> failure;

  private volatile boolean closing;
  private volatile Optional<File> damaged = Optional.empty();

  /** Submits the compaction that was kept back. The port schedules one at a time. */
  @GuardedBy("this")
  private @Nullable Runnable keptBack;

  /** Whether the port is shutting down. A compaction then does nothing, but is waited for. */
  @GuardedBy("this")
  private boolean shutDown;

  JavaEngineCompactions() {}

  /** Those of the database that this thread is opening. */
  public static JavaEngineCompactions ofThisOpening() {
    return JavaEngineOpening.current().compactions();
  }

  /** Replaces the method of {@code Executors}. The port's own thread would keep the JVM alive. */
  public static ExecutorService newSingleThreadExecutor(ThreadFactory ofPort) {
    return ofThisOpening().executor(Daemons.named("leveldb-compaction"));
  }

  void noteDamage(File table) {
    damaged = Optional.of(table);
  }

  /** A table that was found to have other bytes than were written. */
  public Optional<File> damagedTable() {
    return damaged;
  }

  ExecutorService executor(ThreadFactory threads) {
    return new Runner(threads);
  }

  /** Lets compactions begin. */
  public void begin(Supplier<Optional<RuntimeException>> failureOfDatabase) {
    failure = failureOfDatabase;
    resubmit();
  }

  /** Announces that the next wait is that of the port's {@code close}. */
  public void closeFollows() {
    closing = true;
  }

  private Optional<RuntimeException> failure() {
    Supplier<Optional<RuntimeException>> known = failure;
    return known == null ? Optional.empty() : known.get();
  }

  private synchronized boolean mayRun(Runnable later) {
    boolean may = shutDown || (failure != null && failure().isEmpty());
    keptBack = may ? null : later;
    return may;
  }

  private synchronized void resubmit() {
    if (keptBack != null) {
      keptBack.run();
      keptBack = null;
    }
  }

  private synchronized void shutDown() {
    shutDown = true;
    resubmit();
  }

  private final class Runner extends ThreadPoolExecutor {
    Runner(ThreadFactory threads) {
      super(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    }

    @Override
    public <T> Future<T> submit(Callable<T> compaction) {
      FutureTask<T> task = new FutureTask<>(compaction);
      execute(() -> attempt(task));
      return task;
    }

    private void attempt(Runnable compaction) {
      if (mayRun(() -> execute(() -> attempt(compaction)))) {
        List<Closeable> tables = JavaEngineFiles.createdBy(compaction);
        failure().ifPresent(e -> JavaEngineFiles.close(tables, e));
        // The port signals before it records a failure, so a writer may be waiting again.
        lock.lock();
        try {
          progress.signalAll();
        } finally {
          lock.unlock();
        }
      }
    }
  }

  /** Replaces {@code Condition}. */
  public interface Progress {
    void awaitUninterruptibly();

    void signalAll();
  }

  /** Replaces {@code ReentrantLock}, and is its only condition. */
  public static final class PortLock implements Progress {
    private final JavaEngineCompactions of = ofThisOpening();

    public void lock() {
      of.lock.lock();
    }

    public void unlock() {
      of.lock.unlock();
    }

    public boolean isHeldByCurrentThread() {
      return of.lock.isHeldByCurrentThread();
    }

    public Progress newCondition() {
      return this;
    }

    @Override
    @SuppressWarnings("WaitNotInLoop") // the loop is the port's
    public void awaitUninterruptibly() {
      Optional<RuntimeException> failed = of.failure();
      if (of.closing) {
        of.shutDown();
      } else if (failed.isPresent()) {
        throw failed.get();
      }
      of.progress.awaitUninterruptibly();
    }

    @Override
    public void signalAll() {
      of.progress.signalAll();
    }
  }
}
