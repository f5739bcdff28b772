package io.registrar.internal.registrar.commit;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.Patience;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallSlot;
import io.registrar.internal.registrar.calls.CallVerdict;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.spi.Batch;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The storage session, whose calls are noted in the writer's slot. If one overruns its timeout
 * against the contract, it is given up; the writer then gets {@link CallSlot.GivenUp}, whatever the
 * storage answers later.
 */
final class WatchedSession implements AutoCloseable {
  private final StorageSession session;
  private final Duration timeout;
  private final Patience spinner;
  private final ForeignCalls calls;
  private final CallSlot writer;
  private final CallSlot inBackground;
  private final ExecutorService background =
      Executors.newSingleThreadExecutor(Daemons.named("registrar-commit"));
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile long lastCommitNanos;
  private volatile Duration commitTimeout;
  private volatile boolean confirming;

  /**
   * A commit that is durable.
   *
   * @param begun by {@link System#nanoTime}
   */
  record Durable(long version, long begun, Duration took) {}

  /**
   * @param spinner is told how long commits take
   */
  WatchedSession(
      StorageSession session,
      Duration timeout,
      Patience spinner,
      ForeignCalls calls,
      CallSlot writer) {
    this.calls = calls;
    this.writer = writer;
    this.inBackground = calls.slot();
    this.session = session;
    this.timeout = timeout;
    this.commitTimeout = timeout;
    this.spinner = spinner;
    background.execute(() -> {}); // starts it now: later the system may have no thread to give
  }

  /** Gives all further commits no more than this. */
  void hurry(Duration most) {
    commitTimeout = most.compareTo(timeout) < 0 ? most : timeout;
  }

  Durable commit(Batch batch) throws StorageException {
    return commit(batch, writer);
  }

  /** Begins a commit on another thread. It can be given up only during {@link #await}. */
  BackgroundCommit beginCommit(Batch batch) {
    BackgroundCommit commit = new BackgroundCommit(() -> commit(batch, inBackground), timeout);
    background.execute(commit);
    return commit;
  }

  Durable await(BackgroundCommit commit) throws StorageException {
    if (commit.hasEnded()) {
      return commit.await();
    }
    writer.enter(CallSite.STORAGE, Thread.currentThread(), commit.timeLeft());
    try {
      return commit.await();
    } finally {
      writer.leave();
    }
  }

  private Durable commit(Batch batch, CallSlot slot) throws StorageException {
    long start = System.nanoTime();
    long version;
    slot.enter(CallSite.STORAGE, Thread.currentThread(), timeout);
    try {
      version = SharedArrays.commit(session, batch, commitTimeout);
    } catch (RuntimeException | Error e) {
      calls.threw(CallSite.STORAGE, e);
      throw e;
    } finally {
      slot.leave();
    }
    long took = System.nanoTime() - start;
    spinner.took(took);
    lastCommitNanos = took;
    return new Durable(version, start, Duration.ofNanos(took));
  }

  /** Returns when it began, by {@link System#nanoTime}. */
  long confirm() throws StorageException {
    long start = System.nanoTime();
    confirming = true;
    writer.enter(CallSite.STORAGE, Thread.currentThread(), timeout);
    try {
      session.confirm(timeout);
    } finally {
      writer.leave();
      confirming = false;
    }
    return start;
  }

  /** The failure to report once a call has been given up. */
  SessionFailure overdue() {
    Duration waited = timeout.plus(CallVerdict.BLOCKED_AFTER);
    return confirming
        ? SessionFailure.overdueConfirmation(waited, timeout)
        : SessionFailure.overdueCommit(waited, timeout);
  }

  boolean isBackgroundBlocked() {
    return inBackground.isBlocked();
  }

  /** For how long the commit in the background has lasted; zero if there is none. */
  long backgroundMillis() {
    return inBackground.lastedMillis();
  }

  boolean ignoresInterrupts() {
    return session.ignoresInterrupts();
  }

  /** A wait that is short compared with a commit, in nanoseconds. */
  long shortWait() {
    return spinner.moment();
  }

  /** How long the latest successful commit took; 0 before the first. */
  long lastCommitNanos() {
    return lastCommitNanos;
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      endBackground();
      closeSession();
    }
  }

  /** Closes it in place of a writer that is stuck, after any commit in flight. Does not block. */
  void closeInBackground() {
    if (closed.compareAndSet(false, true)) {
      background.execute(this::closeSession);
      endBackground();
    }
  }

  private void endBackground() {
    background.execute(inBackground::close);
    background.shutdown();
  }

  private void closeSession() {
    calls.run(CallSite.STORAGE, CallVerdict.BLOCKED_AFTER, session::close);
  }

  void awaitBackground(long millis) throws InterruptedException {
    background.awaitTermination(millis, TimeUnit.MILLISECONDS);
  }
}
