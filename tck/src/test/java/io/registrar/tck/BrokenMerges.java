package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Floor;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.plain.MergingPlainStorage;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Storages whose merged change feeds each have one bug. */
final class BrokenMerges {
  private BrokenMerges() {}

  public static class MergesWithoutDeletes extends MergingPlainStorage {
    @Override
    protected void name(Batch commit, Set<RecordKey> changed) {
      commit.puts().forEach(put -> changed.add(put.key()));
    }
  }

  public static class CancelsAPutByADelete extends MergingPlainStorage {
    @Override
    protected void name(Batch commit, Set<RecordKey> changed) {
      commit.puts().forEach(put -> changed.add(put.key()));
      commit.deletes().stream().filter(key -> !changed.remove(key)).forEach(changed::add);
    }
  }

  public static class ReadsValuesAfterTheHead extends MergingPlainStorage {
    @Override
    protected ChangeEvent.Committed step(long told) {
      long head = version;
      try {
        wait(20); // lets commits in
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return new ChangeEvent.Committed(head, epoch, super.step(told).batch());
    }
  }

  public static class MergesUnderTheFirstEpoch extends MergingPlainStorage {
    @Override
    protected ChangeEvent.Committed step(long told) {
      return new ChangeEvent.Committed(version, kept.getFirst().epoch(), super.step(told).batch());
    }
  }

  public static class GivesUpAtATakeover extends MergingPlainStorage {
    @Override
    protected StorageSession session(Floor floor) {
      before = version + 1;
      return super.session(floor);
    }
  }

  public static class MergesWhatIsLeft extends MergingPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return super.after(Math.max(told, before));
    }
  }

  public static class JournalsNoLargeCommit extends MergingPlainStorage {
    @Override
    protected void name(Batch commit, Set<RecordKey> changed) {
      if (commit.puts().size() < 1_000) {
        super.name(commit, changed);
      }
    }
  }

  public static class AwaitsAVersionBeyond extends MergingPlainStorage {
    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      return told > version ? Optional.empty() : super.after(told);
    }
  }

  public static class MergesAfterGivingUp extends MergingPlainStorage {
    @Override
    protected boolean staysBehind() {
      return false;
    }
  }

  public static class CutsShortWaits extends MergingPlainStorage {
    @Override
    public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
      ChangeFeed feed = super.mergedChanges(afterVersion);
      return new ChangeFeed() {
        @Override
        public ChangeEvent next(Duration timeout) throws StorageException {
          return feed.next(timeout.toSeconds() == 0 ? Duration.ofNanos(1) : timeout);
        }

        @Override
        public void close() {
          feed.close();
        }
      };
    }
  }

  public static class IsNotWokenByACommit extends MergingPlainStorage {
    @Override
    protected void tell(ChangeEvent.Committed commit) {
      kept.add(commit);
    }
  }

  public static class IsNotWokenByAClose extends MergingPlainStorage {
    @Override
    public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
      ChangeFeed feed = super.mergedChanges(afterVersion);
      return new ChangeFeed() {
        @Override
        public ChangeEvent next(Duration timeout) throws StorageException {
          return feed.next(timeout);
        }

        @Override
        public void close() {
          // The feed wrongly stays open until the storage is closed.
        }
      };
    }
  }
}
