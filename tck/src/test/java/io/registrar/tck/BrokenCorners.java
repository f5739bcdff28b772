package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.RecordKey;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.ElectingPlainStorage;
import io.registrar.tck.plain.FollowedPlainStorage;
import io.registrar.tck.plain.ForgetfulPlainStorage;
import io.registrar.tck.plain.MergingPlainStorage;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Storages that fail only at their limits, with a second registry, or after compaction. */
final class BrokenCorners {
  private BrokenCorners() {}

  public static class SendsEachKeyTwice extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      limits().check(batch);
      long again = batch.deletes().stream().mapToLong(RecordKey::idBytes).sum();
      if (batch.countedBytes() + again > limits().maxBatchBytes()) {
        throw new UnavailableException("the request is too large");
      }
      return super.commit(by, batch);
    }
  }

  public static class BearsOneLimitAtATime extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      limits().check(batch);
      if (batch.countedBytes() + 8L * batch.keys() > limits().maxBatchBytes() + 16_384) {
        throw new UnavailableException("the request is too large");
      }
      return super.commit(by, batch);
    }
  }

  public static class TellsOnlyWhatFitsAMessage extends FollowedPlainStorage {
    @Override
    protected void tell(ChangeEvent.Committed commit) {
      Batch.Builder fitting = Batch.of(commit.batch().header());
      long keyBytes = 0;
      for (StoredRecord put : commit.batch().puts()) {
        keyBytes += put.key().idBytes();
        if (keyBytes < 256 * 1024) {
          fitting.put(put.key(), put.value());
        }
      }
      commit.batch().deletes().forEach(fitting::delete);
      super.tell(new ChangeEvent.Committed(commit.version(), commit.epoch(), fitting.build()));
    }
  }

  public static class ReadsALargeStepInPages extends MergingPlainStorage {
    @Override
    protected ChangeEvent.Committed step(long told) {
      ChangeEvent.Committed first = super.step(told);
      if (first.batch().keys() < 500) {
        return first;
      }
      try {
        wait(200); // lets commits in
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return new ChangeEvent.Committed(first.version(), epoch, super.step(told).batch());
    }
  }

  public static class MergesIntoTheLastArrays extends MergingPlainStorage {
    private final Map<RecordKey, byte[]> buffers = new HashMap<>();

    @Override
    public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
      ChangeFeed feed = super.mergedChanges(afterVersion);
      return new SharedArrays.SharingFeed() {
        @Override
        public ChangeEvent nextShared(Duration timeout) throws StorageException {
          ChangeEvent event = feed.next(timeout);
          if (event instanceof ChangeEvent.Committed step) {
            step.batch().puts().forEach(put -> recycle(put));
          }
          return event;
        }

        @Override
        public void close() {
          feed.close();
        }
      };
    }

    private void recycle(StoredRecord put) {
      byte[] old = buffers.put(put.key(), put.value());
      if (old != null && old.length == put.value().length) {
        System.arraycopy(put.value(), 0, old, 0, old.length);
      }
    }
  }

  public static class HasOneJournalForAll extends PlainStorageProvider {
    private static final Map<Path, MergedChanges> FIRST = new ConcurrentHashMap<>();

    @Override
    public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
      Storage own = super.open(settings, timeout);
      MergedChanges first =
          FIRST.computeIfAbsent(settings.workDirectory(), it -> (MergedChanges) own);
      class Journalled extends ForwardingStorage implements MergedChanges {
        Journalled() {
          super(own);
        }

        @Override
        public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
          return first.mergedChanges(afterVersion);
        }
      }
      return new Journalled();
    }

    @Override
    protected PlainStorage storage() {
      return new MergingPlainStorage();
    }
  }

  public static class NamesOneLeaderForAll extends ElectingPlainStorage {
    @Override
    protected void opened() {
      super.opened();
      name = name.getParent().resolveSibling("leader");
    }
  }

  public static class ReadsOnAtTheLatestVersion extends ForgetfulPlainStorage {
    @Override
    protected Optional<StoredRecord> forgotten(RecordKey key) {
      return Optional.of(new StoredRecord(key, records.get(key).clone()));
    }
  }

  public static class EndsAForgottenSnapshot extends ForgetfulPlainStorage {
    @Override
    protected Optional<StoredRecord> forgotten(RecordKey key) {
      return Optional.empty();
    }
  }

  public static class MergesPastTheForgotten extends ForgetfulPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return super.after(Math.max(told, oldest));
    }
  }

  public static class TellsPastTheForgotten extends MergesPastTheForgotten {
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
      return kept.stream().filter(it -> it.version() > told).findFirst().orElseThrow();
    }
  }
}
