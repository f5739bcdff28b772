package io.registrar.log.registry;

import io.registrar.internal.base.backend.CallGate;
import io.registrar.log.internal.port.PendingCall;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ClosedException;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The commits after a version, read from the replica's {@link RecentCommits}. */
final class LogChangeFeed implements SharedArrays.SharingFeed {
  private final LogStorage storage;
  private final RecentCommits recentCommits;
  private final CallGate gate;
  private volatile boolean closed;
  private volatile @Nullable PendingCall pendingBarrier;
  private boolean caughtUp;
  private long version;
  private Optional<ChangeEvent> last = Optional.empty();

  LogChangeFeed(LogStorage storage, RecentCommits recentCommits, CallGate gate, long afterVersion) {
    this.storage = storage;
    this.recentCommits = recentCommits;
    this.gate = gate;
    this.version = afterVersion;
  }

  @Override
  public ChangeEvent nextShared(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    requireOpen();
    if (last.isPresent()) {
      return last.get();
    }
    if (!caughtUp) {
      catchUp(deadline);
      caughtUp = true;
    }
    try {
      Optional<ChangeEvent> next =
          recentCommits.next(version, deadline.leftNanos(), () -> closed || gate.isClosed());
      requireOpen();
      if (next.isEmpty()) {
        // A replica that has ended will never deliver another commit.
        storage.requireNotFailedWithoutElection();
        ReplicaReadiness.requireActive(storage.log().status(), storage.spelling());
        return new ChangeEvent.Quiet();
      }
      if (next.get() instanceof ChangeEvent.Committed commit) {
        version = commit.version();
      } else {
        last = next;
      }
      return next.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting for a change", e);
    }
  }

  /** This replica may lag, so a version that is unknown here may still exist. */
  private void catchUp(Deadline deadline) throws StorageException {
    try {
      storage.barrier("following the changes", deadline, this::trackBarrier);
    } catch (UnavailableException e) {
      requireOpen();
      throw e;
    } finally {
      pendingBarrier = null;
    }
  }

  /** Either this sees that the feed is closed, or {@link #close} sees the pending call. */
  private void trackBarrier(PendingCall call) {
    pendingBarrier = call;
    if (closed) {
      call.cancel();
    }
  }

  private void requireOpen() throws ClosedException {
    gate.requireOpen();
    if (closed) {
      throw new ClosedException("the feed was closed");
    }
  }

  @Override
  public void close() {
    closed = true;
    PendingCall waitedFor = pendingBarrier;
    if (waitedFor != null) {
      waitedFor.cancel();
    }
    recentCommits.wake();
  }
}
