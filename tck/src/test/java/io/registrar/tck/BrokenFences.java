package io.registrar.tck;

import io.registrar.internal.base.disk.OwnerFile;
import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Leadership;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.plain.ElectingPlainStorage;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainSnapshot;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.SharedPlainStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Storages whose fencing fails only in special cases. */
final class BrokenFences {
  private BrokenFences() {}

  /** Acknowledges a fenced session's commit if it looks like a retry of its last batch. */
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

  /** Acknowledges a fenced session's commit if it changes no record. */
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

  /** A fenced commit that changes no record still overwrites the header. */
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

  /** Confirms a session without checking the store if it committed in the last 250 ms. */
  public static class ConfirmsFromItsLastCommit extends SharedPlainStorage {
    private static final long CACHE_NANOS = 250_000_000;

    private long committed = System.nanoTime() - CACHE_NANOS;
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
          || System.nanoTime() - committed > CACHE_NANOS) {
        super.confirm(by);
      }
    }
  }

  /** Truncates epochs to 32 bits to compare them, as with an SQL INTEGER column. */
  public static class ComparesEpochsAsInts extends PlainStorage {
    @Override
    protected synchronized void requireLatest(PlainSession by) throws FencedException {
      if ((int) by.epoch() != (int) epoch) {
        super.requireLatest(by);
      }
    }
  }

  /** Loses precision by comparing epochs as doubles, as with JSON numbers. */
  public static class ComparesEpochsAsDoubles extends PlainStorage {
    @Override
    protected synchronized void requireLatest(PlainSession by) throws FencedException {
      if ((double) by.epoch() != (double) epoch) {
        super.requireLatest(by);
      }
    }
  }

  /** Caches reads by the low 32 bits of the version. */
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

  /** On close, restores the previous epoch if the latest session committed nothing. */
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

  /** A clean close rolls the epoch back, so the next session reuses it. */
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

  /** Confirms without asking for as long as it holds the election's lease. */
  public static class ConfirmsFromItsLease extends ElectingPlainStorage {
    private volatile boolean leads;

    @Override
    protected Optional<Leadership> tryToLead(Candidate candidate) throws StorageException {
      Optional<Leadership> won = super.tryToLead(candidate);
      if (won.isPresent()) {
        leads = true;
      }
      return won;
    }

    @Override
    protected void giveBack(OwnerFile lease) throws IOException {
      leads = false;
      super.giveBack(lease);
    }

    @Override
    protected synchronized void confirm(PlainSession by) throws StorageException {
      if (leads) {
        requireOpen();
        requireLatest(by);
      } else {
        super.confirm(by);
      }
    }
  }
}
