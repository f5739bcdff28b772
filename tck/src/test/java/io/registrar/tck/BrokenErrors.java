package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Storages that mishandle a commit that failed or whose outcome is unknown. */
final class BrokenErrors {
  private static final String LOST = "the answer to the commit was lost";

  private BrokenErrors() {}

  /** Applies a batch whose disk write failed together with the next commit. */
  public static class WritesTheFailedWithTheNext extends PlainStorage {
    private @Nullable Batch failed;

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        long made = super.commit(by, batch);
        failed = null;
        return made;
      } catch (UnavailableException e) {
        failed = batch;
        throw e;
      }
    }

    @Override
    protected void apply(Batch batch) {
      if (failed != null) {
        super.apply(failed);
      }
      super.apply(batch);
    }
  }

  /** A failed commit rolls back its puts, but not its deletes. */
  public static class TakesBackPutsAlone extends PlainStorage {
    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        return super.commit(by, batch);
      } catch (UnavailableException e) {
        for (RecordKey key : batch.deletes()) {
          records.remove(key);
        }
        throw e;
      }
    }
  }

  /** A delayed commit checks only the version, so it can take effect after a new acquire. */
  public static class LandsWhereNobodyCommits extends OddStorages.EveryFifth {
    private static final long LATER_MILLIS = 150;
    private static final ScheduledExecutorService NETWORK =
        Executors.newSingleThreadScheduledExecutor(
            task -> {
              Thread thread = new Thread(task, "slow-network");
              thread.setDaemon(true);
              return thread;
            });

    @Override
    long fifth(PlainSession by, Batch batch, int which) throws StorageException {
      long expected = version;
      NETWORK.schedule(() -> arrive(batch, expected), LATER_MILLIS, TimeUnit.MILLISECONDS);
      throw new CommitUnknownException(LOST);
    }

    private synchronized void arrive(Batch batch, long expected) {
      if (version == expected) {
        apply(batch);
        header = batch.header();
        version++;
      }
    }
  }

  /** Journals a commit of unknown outcome, and replays it when the storage is next opened. */
  public static class PlaysWhatWasInDoubt extends PlainStorageProvider {
    private static final Map<Path, InDoubt> JOURNALS = new ConcurrentHashMap<>();

    private record InDoubt(Batch batch, long version) {}

    @Override
    public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
      Journaled storage = (Journaled) super.open(settings, timeout);
      storage.play(settings.workDirectory().resolve(settings.registry().text()));
      return storage;
    }

    @Override
    protected PlainStorage storage() {
      return new Journaled();
    }

    private static final class Journaled extends OddStorages.EveryFifth {
      private @Nullable Path journal;

      synchronized void play(Path from) throws StorageException {
        journal = from;
        InDoubt left = JOURNALS.remove(from);
        if (left != null && left.version == version) {
          StorageSession session = acquire("journal", Floor.NONE, Duration.ofSeconds(1));
          session.snapshot().close();
          session.commit(left.batch, Duration.ofSeconds(1));
        }
      }

      @Override
      long fifth(PlainSession by, Batch batch, int which) throws StorageException {
        if (journal != null) {
          JOURNALS.put(journal, new InDoubt(batch, version));
        }
        throw new CommitUnknownException(LOST);
      }
    }
  }
}
