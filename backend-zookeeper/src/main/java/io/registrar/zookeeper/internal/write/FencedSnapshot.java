package io.registrar.zookeeper.internal.write;

import io.registrar.internal.base.backend.AbstractSnapshot;
import io.registrar.internal.base.backend.CallGate;
import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.read.NodeListing;
import io.registrar.zookeeper.internal.read.RecordFetch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The state at a takeover, read lazily. Only the session can change that state, and it does not
 * commit until the snapshot is finished. Every response includes the head, which reveals a later
 * takeover.
 */
public final class FencedSnapshot extends AbstractSnapshot {
  private final CallGate calls;
  private final Layout layout;
  private final ZooKeeperFailures failures;
  private final FenceAndHead fence;
  private final EnsembleClient ensemble;
  private final KnownNodes known;
  private final Duration timeout;
  private final Queue<StoredRecord> ready = new ArrayDeque<>();
  private FenceAndHead listedAt;
  private @Nullable RecordFetch fetch;
  private volatile boolean ended;
  private volatile boolean exhausted;

  public FencedSnapshot(
      CallGate calls,
      EnsembleClient ensemble,
      Layout layout,
      FenceAndHead fence,
      KnownNodes known,
      Duration timeout) {
    super(fence.version(), fence.epoch(), fence.head().header());
    this.calls = calls;
    this.layout = layout;
    this.failures = new ZooKeeperFailures(ensemble);
    this.fence = fence;
    this.ensemble = ensemble;
    this.known = known;
    this.timeout = timeout;
    this.listedAt = fence;
  }

  /** Lists all nodes. If the session is fenced already, the first use reports that. */
  public RecordFetch list(Deadline deadline) throws StorageException, NoAnswerException {
    NodeListing listing = known.list(ensemble, layout.buckets(), fence, deadline);
    listedAt = listing.position();
    exhausted = listedAt.zxid() == fence.zxid() && listing.records().isEmpty();
    fetch = new RecordFetch(ensemble, layout, fence, listing.records());
    return fetch;
  }

  @Override
  public Optional<StoredRecord> next() throws StorageException {
    try (CallGate.Call call = calls.enter()) {
      if (ended) {
        throw new ClosedException("the snapshot of version " + version() + " was closed");
      }
      RecordFetch records = fetch == null ? list(Deadline.after(timeout)) : fetch;
      requireFence(listedAt);
      while (ready.isEmpty() && records.hasNext()) {
        add(records.next(Deadline.after(timeout)));
      }
      Optional<StoredRecord> next = Optional.ofNullable(ready.poll());
      exhausted = ready.isEmpty() && !records.hasNext();
      return next;
    } catch (NoAnswerException e) {
      throw failures.unanswered("reading version " + version(), Deadline.after(timeout), e);
    }
  }

  private void add(RecordFetch.Chunk chunk) throws StorageException {
    requireFence(chunk.position());
    for (RecordFetch.Found found : chunk.found()) {
      if (found.record().isEmpty()) {
        throw new DamagedException(
            DamageAdvice.restart(
                "the ZooKeeper node "
                    + layout.record(found.name())
                    + " vanished without a commit"));
      }
      ready.add(found.record().get());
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
