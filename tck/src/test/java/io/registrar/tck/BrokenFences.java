package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainSnapshot;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.SharedPlainStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Fences that hold for the commits that their author had thought of. */
final class BrokenFences {
  private BrokenFences() {}

  /** "An answer was lost, and the caller tries again": the earlier answer is given once more. */
  public static class KnowsItsLastBatchAgain extends PlainStorage {
    private final Map<Long, Batch> latest = new HashMap<>();
    private final Map<Long, Long> versions = new HashMap<>();

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        long made = super.commit(by, batch);
        latest.put(by.epoch(), batch);
        versions.put(by.epoch(), made);
        return made;
      } catch (FencedException e) {
        Batch before = latest.get(by.epoch());
        if (before != null
            && before.header().equals(batch.header())
            && before.countedBytes() == batch.countedBytes()) {
          return versions.get(by.epoch());
        }
        throw e;
      }
    }
  }

  /** Where no row changes, no condition on a row is ever looked at. */
  public static class AcknowledgesWhatChangesNothing extends PlainStorage {
    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        return super.commit(by, batch);
      } catch (FencedException e) {
        if (batch.puts().isEmpty() && batch.deletes().stream().noneMatch(this::isThere)) {
          return version + 1;
        }
        throw e;
      }
    }

    private boolean isThere(RecordKey key) {
      return records.containsKey(key);
    }
  }

  /** The records are written on the condition of the epoch, and the header beside them. */
  public static class WritesTheHeaderUnfenced extends PlainStorage {
    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        return super.commit(by, batch);
      } catch (FencedException e) {
        if (batch.deletes().isEmpty() && batch.puts().stream().allMatch(this::isThere)) {
          header = batch.header();
        }
        throw e;
      }
    }

    private boolean isThere(StoredRecord put) {
      return Arrays.equals(records.get(put.key()), put.value());
    }
  }

  /** Whoever has just committed is the latest: so it was a moment ago. */
  public static class ConfirmsFromItsLastCommit extends SharedPlainStorage {
    private static final long A_MOMENT_NANOS = 250_000_000;

    private long committed = System.nanoTime() - A_MOMENT_NANOS;
    private long committer;

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      long made = super.commit(by, batch);
      committed = System.nanoTime();
      committer = by.epoch();
      return made;
    }

    @Override
    protected synchronized void confirm(PlainSession by) throws StorageException {
      if (by.epoch() != committer
          || epoch != committer
          || System.nanoTime() - committed > A_MOMENT_NANOS) {
        super.confirm(by);
      }
    }
  }

  /** The column is an INTEGER, and so is what is compared with it. */
  public static class ComparesEpochsAsInts extends PlainStorage {
    @Override
    protected synchronized void requireLatest(PlainSession by) throws FencedException {
      if ((int) by.epoch() != (int) epoch) {
        super.requireLatest(by);
      }
    }
  }

  /** The head is JSON, whose numbers are doubles. */
  public static class ComparesEpochsAsDoubles extends PlainStorage {
    @Override
    protected synchronized void requireLatest(PlainSession by) throws FencedException {
      if ((double) by.epoch() != (double) epoch) {
        super.requireLatest(by);
      }
    }
  }

  /** What was read last is given again while the version, as an int, is the same. */
  public static class KnowsStatesByAnInt extends PlainStorage {
    private TreeMap<RecordKey, byte[]> known = new TreeMap<>();
    private int knownVersion;

    @Override
    public synchronized Snapshot read(Duration timeout) throws StorageException {
      requireOpen();
      if ((int) version != knownVersion) {
        known = new TreeMap<>(records);
        knownVersion = (int) version;
      }
      return new PlainSnapshot(this, version, epoch, header, new TreeMap<>(known));
    }
  }

  /** "Who has written nothing was never there": closing such a storage takes its epoch back. */
  public static class GivesAnUnusedEpochBack extends SharedPlainStorage {
    private long before;
    private long unused;

    @Override
    protected long nextEpoch(Floor floor) {
      before = epoch;
      unused = super.nextEpoch(floor);
      return unused;
    }

    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      unused = 0;
      return super.commit(by, batch);
    }

    @Override
    public synchronized void close() {
      try {
        load(file);
        if (epoch == unused) {
          epoch = before;
          persist();
        }
      } catch (StorageException | IOException e) {
        throw new IllegalStateException("the epoch cannot be given back", e);
      }
      unused = 0;
      super.close();
    }
  }

  /** The term ends with the storage that was closed in order, and the next one has its number. */
  public static class EndsItsTermOnClosing extends PlainStorage {
    private long found;
    private boolean open = true;

    @Override
    protected void opened() {
      found = epoch;
    }

    @Override
    public synchronized void close() {
      if (open && epoch == found + 1) {
        epoch = found;
        try {
          persist();
        } catch (IOException e) {
          throw new java.io.UncheckedIOException(e);
        }
      }
      open = false;
      super.close();
    }
  }
}
