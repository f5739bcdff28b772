package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.plain.MergingPlainStorage;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainSnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Storages that return a connection to their pool while a reply is pending on it. */
final class BrokenPools {
  private BrokenPools() {}

  /** Once a reply is left on the connection, each commit gets the reply to an earlier request. */
  abstract static class Pooled extends MergingPlainStorage {
    private final Queue<Long> replies = new ConcurrentLinkedQueue<>();

    final synchronized void leaveAReply() {
      replies.add(version);
    }

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      replies.add(super.commit(by, batch));
      return replies.remove();
    }
  }

  public static class PoolsAWaitingMergedFeed extends Pooled {
    @Override
    public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
      ChangeFeed feed = super.mergedChanges(afterVersion);
      return new ChangeFeed() {
        private volatile boolean waiting;

        @Override
        public ChangeEvent next(Duration timeout) throws StorageException {
          waiting = true;
          try {
            return feed.next(timeout);
          } finally {
            waiting = false;
          }
        }

        @Override
        public void close() {
          if (waiting) {
            leaveAReply();
          }
          feed.close();
        }
      };
    }
  }

  public static class PoolsAWaitingFeed extends PoolsAWaitingMergedFeed {
    @Override
    public Set<Capability> capabilities() {
      return Set.of(Capability.DURABLE, Capability.CHANGES);
    }

    @Override
    public ChangeFeed changes(long afterVersion) throws StorageException {
      return mergedChanges(afterVersion);
    }

    @Override
    protected ChangeEvent.Committed step(long told) {
      return kept.stream().filter(commit -> commit.version() > told).findFirst().orElseThrow();
    }
  }

  public static class PoolsAPrefetchingSnapshot extends Pooled {
    private static final int PAGE = 1_000;

    @Override
    protected PlainSnapshot snapshot() {
      int size = records.size();
      return new PlainSnapshot(this, version, epoch, header, new TreeMap<>(records)) {
        private int given;

        @Override
        public Optional<StoredRecord> next() throws StorageException {
          given++;
          return super.next();
        }

        @Override
        public void close() {
          if (given > 0 && given + PAGE < size) {
            leaveAReply();
          }
          super.close();
        }
      };
    }
  }
}
