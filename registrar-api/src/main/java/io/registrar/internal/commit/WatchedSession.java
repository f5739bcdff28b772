package io.registrar.internal.commit;

import io.registrar.internal.Daemons;
import io.registrar.internal.ForeignCall;
import io.registrar.internal.ForeignCall.Place;
import io.registrar.internal.ForeignCalls;
import io.registrar.spi.Batch;
import io.registrar.spi.Patience;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The storage session, with a way out of a call that overruns its timeout against the contract.
 *
 * <p>Each call has exactly one ending. Either it returns to the writer, or the timer abandons it
 * first; then the writer gets {@link Abandoned}, whatever the storage answers later.
 */
final class WatchedSession implements AutoCloseable {
  /** How long a call may exceed its timeout before the storage is abandoned. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final Call ABANDONED = new Call(false, 0);

  private final StorageSession session;
  private final Duration timeout;
  private final Duration overdueAfter;
  private final Patience spinner;
  private final ForeignCalls calls;
  private final AtomicReference<@Nullable Call> inFlight = new AtomicReference<>();
  private final ExecutorService background =
      Executors.newSingleThreadExecutor(Daemons.named("registrar-commit"));
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile long lastCommitNanos;
  private volatile Duration commitTimeout;

  /** The timer has given up on the call, and answers all callers itself. */
  static final class Abandoned extends Exception {
    private static final long serialVersionUID = 1;
  }

  /** A commit that is durable. */
  record Durable(long version, Duration took) {}

  private record Call(boolean isCommit, long startNanos) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - startNanos);
    }
  }

  /**
   * @param spinner is told how long commits take
   */
  WatchedSession(StorageSession session, Duration timeout, Patience spinner, ForeignCalls calls) {
    this.calls = calls;
    this.session = session;
    this.timeout = timeout;
    this.commitTimeout = timeout;
    this.overdueAfter = timeout.plus(GRACE);
    this.spinner = spinner;
    background.execute(() -> {}); // starts it now: later the system may have no thread to give
  }

  /** Gives all further commits no more than this. */
  void hurry(Duration most) {
    commitTimeout = most.compareTo(timeout) < 0 ? most : timeout;
  }

  Durable commit(Batch batch) throws StorageException, Abandoned {
    Call call = begin(true);
    try {
      return timed(batch);
    } finally {
      end(call);
    }
  }

  /** Begins a commit on another thread. The timer can abandon it only during {@link #await}. */
  BackgroundCommit beginCommit(Batch batch) {
    BackgroundCommit commit = new BackgroundCommit(() -> timed(batch), timeout);
    background.execute(commit);
    return commit;
  }

  Durable await(BackgroundCommit commit) throws StorageException, Abandoned {
    Call call = new Call(true, commit.startNanos());
    inFlight.set(call);
    try {
      return commit.await();
    } finally {
      end(call);
    }
  }

  private Durable timed(Batch batch) throws StorageException {
    long start = System.nanoTime();
    long version =
        calls.make(
            Place.STORAGE, timeout, () -> SharedArrays.commit(session, batch, commitTimeout));
    long took = System.nanoTime() - start;
    spinner.took(took);
    lastCommitNanos = took;
    return new Durable(version, Duration.ofNanos(took));
  }

  void confirm() throws StorageException, Abandoned {
    Call call = begin(false);
    try (ForeignCall watched = calls.enter(Place.STORAGE, Thread.currentThread(), timeout)) {
      session.confirm(timeout);
    } finally {
      end(call);
    }
  }

  /** Abandons the call in flight if it is overdue, and returns the failure to report. */
  @Nullable SessionFailure abandonIfOverdue() {
    Call call = inFlight.get();
    if (call == null || call == ABANDONED || call.age().compareTo(overdueAfter) < 0) {
      return null;
    }
    SessionFailure failure =
        call.isCommit ? overdueCommit() : SessionFailure.overdueConfirmation(overdueAfter, timeout);
    return inFlight.compareAndSet(call, ABANDONED) ? failure : null;
  }

  boolean isOverdue(BackgroundCommit commit) {
    return new Call(true, commit.startNanos()).age().compareTo(overdueAfter) >= 0;
  }

  SessionFailure overdueCommit() {
    return SessionFailure.overdueCommit(overdueAfter, timeout);
  }

  boolean isAbandoned() {
    return inFlight.get() == ABANDONED;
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
      background.shutdown();
      closeSession();
    }
  }

  /** Closes it in place of a writer that is stuck, after any commit in flight. Does not block. */
  void closeInBackground() {
    if (closed.compareAndSet(false, true)) {
      background.execute(this::closeSession);
      background.shutdown();
    }
  }

  private void closeSession() {
    calls.run(Place.STORAGE, GRACE, session::close);
  }

  void awaitBackground(long millis) throws InterruptedException {
    background.awaitTermination(millis, TimeUnit.MILLISECONDS);
  }

  private Call begin(boolean isCommit) {
    Call call = new Call(isCommit, System.nanoTime());
    inFlight.set(call);
    return call;
  }

  private void end(Call call) throws Abandoned {
    if (!inFlight.compareAndSet(call, null)) {
      throw new Abandoned();
    }
  }
}
