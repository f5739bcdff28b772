package io.registrar.leader;

import io.registrar.ClaimingStorage;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A storage that cannot replay its commits. It counts the reads of all its records. */
class PolledStorage extends ClaimingStorage implements HeadLookup {
  final AtomicInteger fullReads = new AtomicInteger();

  /** Where reads go; a test replaces it to roll the storage back. */
  volatile Storage source;

  PolledStorage(Storage delegate) {
    super(delegate, Capability.SHARED, Capability.ELECTION);
    source = delegate;
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    fullReads.incrementAndGet();
    return source.read(timeout);
  }

  @Override
  public Head readHead(Duration timeout) throws StorageException {
    try (Snapshot snapshot = source.read(timeout)) {
      return new Head(snapshot.version(), snapshot.epoch(), snapshot.header());
    }
  }

  /** One that merges the commits that have happened since the last call. */
  static final class Merging extends PolledStorage implements MergedChanges {
    volatile boolean keepsJournal = true;
    volatile Optional<RecordKey> forgets = Optional.empty();

    Merging(Storage delegate) {
      super(delegate);
    }

    @Override
    public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
      ChangeFeed commits = source.changes(afterVersion);
      return new ChangeFeed() {
        @Override
        public ChangeEvent next(Duration timeout) throws StorageException {
          ChangeEvent first = commits.next(timeout);
          if (!(first instanceof ChangeEvent.Committed commit)) {
            return first;
          }
          return keepsJournal ? merge(commit, commits) : new ChangeEvent.StartFromSnapshot(0);
        }

        @Override
        public void close() {
          commits.close();
        }
      };
    }

    private ChangeEvent merge(ChangeEvent.Committed first, ChangeFeed more)
        throws StorageException {
      Map<RecordKey, Optional<byte[]>> values = new HashMap<>();
      ChangeEvent.Committed last = first;
      for (ChangeEvent event = first;
          event instanceof ChangeEvent.Committed commit;
          event = more.next(Duration.ofMillis(1))) {
        commit.batch().puts().forEach(put -> values.put(put.key(), Optional.of(put.value())));
        commit.batch().deletes().forEach(key -> values.put(key, Optional.empty()));
        last = commit;
      }
      forgets.ifPresent(values::remove);
      Batch.Builder batch = Batch.of(last.batch().header());
      values.forEach(
          (key, value) -> value.ifPresentOrElse(v -> batch.put(key, v), () -> batch.delete(key)));
      return new ChangeEvent.Committed(last.version(), last.epoch(), batch.build());
    }
  }
}
