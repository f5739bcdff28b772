package io.registrar.tck.history;

import io.registrar.spi.Batch;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.internal.MachineLoad;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] A session of an {@link ObservedRegistry}. It may be called after it has ended, and
 * must then refuse as rules 3.3 and 5.3 say. Its calls take turns.
 */
public final class ObservedSession {
  private final ObservedRegistry registry;
  private final Storage storage;
  private final StorageSession session;
  private final Floor floor;
  private long known;
  private boolean closed;
  private @Nullable StorageException end;
  private volatile @Nullable FailedBatch failedBatch;

  private record FailedBatch(BatchKind kind, int seed) {}

  ObservedSession(
      ObservedRegistry registry,
      Storage storage,
      StorageSession session,
      long version,
      Floor floor) {
    this.registry = registry;
    this.storage = storage;
    this.session = session;
    this.known = version;
    this.floor = floor;
  }

  /** Commits a new batch; the answer is its version, if it was acknowledged. */
  public Optional<Long> commit(BatchKind kind, Duration timeout) {
    return send(kind, op -> op, timeout);
  }

  /** Whether a commit has failed whose changes have not been committed since. */
  public boolean hasAFailedBatch() {
    return failedBatch != null;
  }

  /** Sends the changes of a session's first failed commit again, as a caller who retries does. */
  public void retryFailedBatchOf(ObservedSession earlier, Duration timeout) {
    FailedBatch failed = earlier.failedBatch;
    if (failed != null && send(failed.kind(), op -> failed.seed(), timeout).isPresent()) {
      earlier.failedBatch = null;
    }
  }

  private synchronized Optional<Long> send(
      BatchKind kind, IntUnaryOperator seed, Duration timeout) {
    if (closed) {
      return Optional.empty();
    }
    long base = known;
    IntFunction<Batch> numbered = n -> kind.batch(n, seed.applyAsInt(n), base, storage.limits());
    int op = registry.number(numbered);
    Batch batch = numbered.apply(op);
    long invoked = System.nanoTime();
    Call.Outcome outcome = Call.Outcome.COMMITTED;
    long version = 0;
    try {
      version = registry.timed("commit", timeout, () -> session.commit(batch, timeout));
      mustNotHaveEnded("commit", "returned");
      if (version <= floor.version()) {
        throw new Finding("2.3", "version " + version + " does not exceed " + floor);
      }
      known = version;
    } catch (StorageException e) {
      registry.threw(op, e);
      if (failedBatch == null) {
        failedBatch = new FailedBatch(kind, seed.applyAsInt(op));
      }
      outcome = failed("commit", e);
    }
    registry.add(
        new Call.Commit(
            ObservedRegistry.client(),
            session.epoch(),
            op,
            base,
            invoked,
            System.nanoTime(),
            outcome,
            version));
    return outcome == Call.Outcome.COMMITTED ? Optional.of(version) : Optional.empty();
  }

  /** Returns whether the session was confirmed. */
  public synchronized boolean confirm(Duration timeout) {
    if (closed) {
      return false;
    }
    long invoked = System.nanoTime();
    boolean fenced = false;
    try {
      registry.timed(
          "confirm",
          timeout,
          () -> {
            session.confirm(timeout);
            return this;
          });
      mustNotHaveEnded("confirm", "returned");
    } catch (StorageException e) {
      fenced = failed("confirm", e) == Call.Outcome.FENCED;
      if (!fenced) {
        return false;
      }
    }
    registry.add(
        new Call.Confirm(
            ObservedRegistry.client(), session.epoch(), invoked, System.nanoTime(), fenced));
    return !fenced;
  }

  /** Closes it; later calls are not made. */
  public synchronized void close() {
    closed = true;
    MachineLoad began = MachineLoad.watch();
    session.close();
    registry.mustBeInTime("6.1", "a session's close", Duration.ofSeconds(10), began);
  }

  /** Whether it is closed, or has been told that it is over. */
  public synchronized boolean hasEnded() {
    return end != null || closed;
  }

  private Call.Outcome failed(String call, StorageException e) {
    boolean fenced = e instanceof FencedException;
    if (e instanceof ClosedException
        && (registry.isClosed(storage) || end instanceof CommitUnknownException)) {
      return Call.Outcome.NO_EFFECT;
    } else if (fenced && end instanceof FencedException) {
      return Call.Outcome.FENCED;
    }
    mustNotHaveEnded(call, "threw " + e);
    if (fenced || (e instanceof CommitUnknownException && call.equals("commit"))) {
      end = e;
      return fenced ? Call.Outcome.FENCED : Call.Outcome.UNKNOWN;
    }
    registry.mustBeAllowed(call, storage, e);
    return Call.Outcome.NO_EFFECT;
  }

  private void mustNotHaveEnded(String call, String did) {
    if (end != null) {
      throw new Finding(
          end instanceof FencedException ? "3.3" : "5.3", call + " " + did + " after " + end);
    }
  }
}
