package io.registrar.spi.support;

import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] Whether a session may still be used, and what its calls throw once it has
 * ended (rules 3.3, 4.3, 5.3 and 6.1). A session passes its calls through it:
 *
 * <pre>{@code
 * public long commit(Batch batch, Duration timeout) throws StorageException {
 *   return state.commit(() -> engine.writeIfEpochIs(epoch, batch));
 * }
 * }</pre>
 *
 * <p>It only remembers that a session was fenced; the fence itself (rule 3.2) is the engine's
 * conditional write. Thread-safe, but it takes no lock: making {@code close} wait for a commit in
 * flight is up to the backend.
 */
public final class SessionState {
  private final long epoch;
  private final SnapshotStatus snapshot;
  private final AtomicReference<@Nullable StorageException> firstFailure = new AtomicReference<>();
  private volatile boolean closed;

  /** How far the session's snapshot has been read. */
  @FunctionalInterface
  public interface SnapshotStatus {
    /** Whether it is exhausted or closed. May look ahead in the engine. */
    boolean isOver() throws StorageException;
  }

  /** The engine's part of a commit. */
  @FunctionalInterface
  public interface Commit {
    /** Writes the batch and returns the new version. */
    long run() throws StorageException;
  }

  /** The engine's part of a {@code confirm}. */
  @FunctionalInterface
  public interface Confirm {
    /** Returns if the session is still the latest. */
    void run() throws StorageException;
  }

  /**
   * The state of a new session.
   *
   * @param snapshot tells whether the session's snapshot has been exhausted or closed
   */
  public SessionState(long epoch, SnapshotStatus snapshot) {
    this.epoch = epoch;
    this.snapshot = snapshot;
  }

  /**
   * Runs a commit if the session is open, and {@linkplain #recordFailure records} its failure.
   *
   * @throws IllegalStateException if the snapshot is still open; the session continues
   */
  public long commit(Commit commit) throws StorageException {
    requireOpen();
    try {
      requireSnapshotOver();
      return commit.run();
    } catch (StorageException e) {
      recordFailure(e);
      throw e;
    }
  }

  /** Runs a confirm if the session is open, and {@linkplain #recordFailure records} its failure. */
  public void confirm(Confirm confirm) throws StorageException {
    requireOpen();
    try {
      confirm.run();
    } catch (StorageException e) {
      recordFailure(e);
      throw e;
    }
  }

  /**
   * Ends the session if the failure is fenced, unknown, damaged or incompatible (rule 5.3). The
   * first such failure is kept; other failures change nothing.
   */
  public void recordFailure(StorageException failure) {
    if (failure instanceof FencedException
        || failure instanceof CommitUnknownException
        || failure instanceof DamagedException
        || failure instanceof IncompatibleException) {
      firstFailure.compareAndSet(null, failure);
    }
  }

  /** Whether a failure has ended the session. */
  public boolean hasFailed() {
    return firstFailure.get() != null;
  }

  /**
   * Returns if the session has not ended. Each exception is a new one, with the first failure, if
   * any, as its cause.
   *
   * @throws FencedException if it was fenced, even if it was closed later
   * @throws ClosedException if it was closed, or ended by another failure
   */
  public void requireOpen() throws FencedException, ClosedException {
    StorageException failure = firstFailure.get();
    if (failure instanceof FencedException) {
      throw new FencedException(String.valueOf(failure.getMessage()), failure);
    }
    if (failure != null) {
      throw new ClosedException(
          "the session of epoch " + epoch + " is over: " + failure.getMessage(), failure);
    }
    if (closed) {
      throw new ClosedException("the session of epoch " + epoch + " was closed");
    }
  }

  /**
   * Returns if the session's snapshot is exhausted or closed (rule 4.3).
   *
   * @throws IllegalStateException otherwise
   */
  public void requireSnapshotOver() throws StorageException {
    if (!snapshot.isOver()) {
      throw new IllegalStateException(
          "the snapshot at the fence must be exhausted or closed before the first commit");
    }
  }

  /** Refuses all later calls. Idempotent; does not wait for a call in flight. */
  public void close() {
    closed = true;
  }
}
