package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainSnapshot;
import io.registrar.tck.plain.PlainStorage;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** Storages that mishandle large batches, deletes, or unusual keys and values. */
final class BrokenBatches {
  private static final int PACKET_KEYS = 1_000;

  private BrokenBatches() {}

  public static class SplitsLargeBatches extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      if (batch.puts().size() > PACKET_KEYS) {
        List<StoredRecord> packet = batch.puts().subList(0, PACKET_KEYS);
        synchronized (this) {
          requireOpen();
          requireLatest(by);
          packet.forEach(put -> records.put(put.key(), put.value().clone()));
        }
        LockSupport.parkNanos(1_000_000);
      }
      return super.commit(by, batch);
    }
  }

  public static class MovesTheHeadFirst extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      synchronized (this) {
        requireOpen();
        requireLatest(by);
        header = batch.header();
      }
      LockSupport.parkNanos(500_000);
      return super.commit(by, batch);
    }
  }

  public static class TakesFewerKeysThanItSays extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      if (batch.keys() > PACKET_KEYS) {
        throw new UnavailableException("too many parameters in one statement");
      }
      return super.commit(by, batch);
    }
  }

  public static class FailsToDeleteTheAbsent extends PlainStorage {
    @Override
    protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
      for (RecordKey key : batch.deletes()) {
        if (!records.containsKey(key)) {
          throw new UnavailableException("0 rows deleted where 1 was expected");
        }
      }
      return super.commit(by, batch);
    }
  }

  public static class LosesLargeValues extends BrokenRecords.ChangesValues {
    @Override
    void put(TreeMap<RecordKey, byte[]> records, StoredRecord put) {
      if (put.value().length < 200 * 1024) {
        records.put(put.key(), put.value().clone());
      }
    }
  }

  public static class KeepsValuesAsText extends BrokenRecords.ChangesValues {
    @Override
    void put(TreeMap<RecordKey, byte[]> records, StoredRecord put) {
      String text = new String(put.value(), StandardCharsets.UTF_8);
      records.put(put.key(), text.getBytes(StandardCharsets.UTF_8));
    }
  }

  public static class KeepsKeysInAscii extends BrokenRecords.ChangesKeys {
    @Override
    String change(String id) {
      return new String(id.getBytes(StandardCharsets.US_ASCII), StandardCharsets.US_ASCII);
    }
  }

  public static class EncodesKeysByDefault extends BrokenRecords.ChangesKeys {
    @Override
    String change(String id) {
      return new String(id.getBytes(Charset.defaultCharset()), Charset.defaultCharset());
    }
  }

  public static class CutsLongKeys extends BrokenRecords.ChangesKeys {
    @Override
    String change(String id) {
      return id.length() > 255 ? id.substring(0, 255) : id;
    }
  }

  /** Deletes write timestamped tombstones, which wrongly win over a put in the same clock tick. */
  public static class OrdersDeletesByTheClock extends PlainStorage {
    /** The clock's resolution is coarse enough for several commits to share a tick. */
    private static final long TICK_MILLIS = 50;

    private final Map<RecordKey, Long> marks = new HashMap<>();

    @Override
    protected void apply(Batch batch) {
      long now = System.currentTimeMillis() / TICK_MILLIS;
      super.apply(batch);
      batch.deletes().forEach(key -> marks.put(key, now));
      batch.puts().stream()
          .map(StoredRecord::key)
          .filter(key -> marks.getOrDefault(key, 0L) == now)
          .forEach(records::remove);
    }
  }

  /** A delayed clean-up removes each deleted key, even if it has been put again since. */
  public static class SweepsLater extends PlainStorage {
    private static final long LATER_NANOS = 60_000_000;

    private final Map<RecordKey, Long> deleted = new HashMap<>();

    @Override
    protected void apply(Batch batch) {
      super.apply(batch);
      batch.deletes().forEach(key -> deleted.put(key, System.nanoTime()));
    }

    @Override
    protected synchronized PlainSnapshot snapshot() {
      if (deleted != null) {
        long due = System.nanoTime() - LATER_NANOS;
        deleted.forEach((key, at) -> sweep(key, at < due));
        deleted.values().removeIf(at -> at < due);
      }
      return super.snapshot();
    }

    private void sweep(RecordKey key, boolean due) {
      if (due) {
        records.remove(key);
      }
    }
  }
}
