package io.registrar.zookeeper;

import io.registrar.internal.AbstractSnapshot;
import io.registrar.internal.CallGate;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/**
 * The state at a takeover, read lazily. Only the session can change that state, and it does not
 * commit until the snapshot is finished. Every response includes the head, which reveals a later
 * takeover.
 */
final class FencedSnapshot extends AbstractSnapshot {
  private final CallGate calls;
  private final Layout layout;
  private final ZooKeeperFailures failures;
  private final FenceAndHead fence;
  private final Optional<FenceAndHead> overtakenBy;
  private final RecordFetch fetch;
  private final Duration timeout;
  private final Queue<StoredRecord> ready = new ArrayDeque<>();
  private volatile boolean ended;
  private volatile boolean exhausted;

  FencedSnapshot(
      CallGate calls,
      EnsembleClient ensemble,
      Layout layout,
      FenceAndHead fence,
      Optional<FenceAndHead> overtakenBy,
      RecordFetch fetch,
      Duration timeout) {
    super(fence.version(), fence.epoch(), fence.head().header());
    this.calls = calls;
    this.layout = layout;
    this.failures = new ZooKeeperFailures(ensemble);
    this.fence = fence;
    this.overtakenBy = overtakenBy;
    this.fetch = fetch;
    this.timeout = timeout;
    this.exhausted = overtakenBy.isEmpty() && !fetch.hasNext();
  }

  @Override
  public Optional<StoredRecord> next() throws StorageException {
    try (CallGate.Call call = calls.enter()) {
      if (ended) {
        throw new ClosedException("the snapshot of version " + version() + " was closed");
      }
      if (overtakenBy.isPresent()) {
        requireFence(overtakenBy.get());
      }
      while (ready.isEmpty() && fetch.hasNext()) {
        read(Deadline.after(timeout));
      }
      Optional<StoredRecord> next = Optional.ofNullable(ready.poll());
      exhausted = ready.isEmpty() && !fetch.hasNext();
      return next;
    }
  }

  private void read(Deadline deadline) throws StorageException {
    try {
      RecordFetch.Chunk chunk = fetch.next(deadline);
      requireFence(chunk.position());
      for (RecordFetch.Found found : chunk.found()) {
        ready.add(
            found
                .record()
                .orElseThrow(
                    () ->
                        new DamagedException(
                            "the ZooKeeper node "
                                + layout.record(found.name())
                                + " vanished without a commit")));
      }
    } catch (NoAnswerException e) {
      throw failures.unanswered("reading version " + version(), deadline, e);
    }
  }

  private void requireFence(FenceAndHead now) throws StorageException {
    if (now.epoch() > epoch()) {
      throw new FencedException(
          "epoch "
              + now.epoch()
              + " ("
              + now.fence().owner()
              + ") took over while version "
              + version()
              + " was read at epoch "
              + epoch());
    }
    if (now.zxid() != fence.zxid()) {
      throw ZooKeeperCommitResolver.foreign(layout, fence, now);
    }
  }

  /** Whether the session may commit. */
  boolean isOver() {
    return ended || exhausted;
  }

  @Override
  public void close() {
    ended = true;
  }
}
