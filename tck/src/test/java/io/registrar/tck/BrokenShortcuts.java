package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.RecordKey;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.plain.FollowedPlainStorage;
import io.registrar.tck.plain.PlainSnapshot;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.SharedPlainStorage;
import io.registrar.testing.ForwardingSession;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Storages whose ordinary methods are right, but not those of HeadLookup or SharedArrays. */
final class BrokenShortcuts {
  private BrokenShortcuts() {}

  public static class RefreshesTheHeadByVersion extends SharedPlainStorage implements HeadLookup {
    private Head cached = new Head(0, 0, Header.EMPTY);

    @Override
    public synchronized Head readHead(Duration timeout) throws StorageException {
      load(file);
      if (version != cached.version()) {
        cached = new Head(version, epoch, header);
      }
      return cached;
    }
  }

  public static class TakesTheHeadFromItsFeed extends FollowedPlainStorage implements HeadLookup {
    private Head cached;

    @Override
    protected synchronized Optional<ChangeEvent> after(long told) {
      cached = new Head(version, epoch, header);
      return super.after(told);
    }

    @Override
    public synchronized Head readHead(Duration timeout) {
      return cached == null ? new Head(version, epoch, header) : cached;
    }
  }

  public static class TakesTheHeadFromItsMerges extends TakesTheHeadFromItsFeed
      implements MergedChanges {
    @Override
    public Set<Capability> capabilities() {
      return Set.of(Capability.DURABLE);
    }

    @Override
    public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
      return changes(afterVersion);
    }
  }

  /** Adds a correct {@code commitShared}, for subclasses to break. */
  private static class TwoWays extends PlainStorage {
    long commitShared(StorageSession by, Batch batch, Duration timeout) throws StorageException {
      return by.commit(batch, timeout);
    }

    @Override
    protected StorageSession session(Floor floor) {
      StorageSession plain = super.session(floor);
      class Session extends ForwardingSession implements SharedArrays.SharingSession {
        Session() {
          super(plain);
        }

        @Override
        public long commitShared(Batch batch, Duration timeout) throws StorageException {
          return TwoWays.this.commitShared(plain, batch, timeout);
        }
      }
      return new Session();
    }
  }

  public static class SharesPastTheFence extends TwoWays {
    @Override
    synchronized long commitShared(StorageSession by, Batch batch, Duration timeout)
        throws StorageException {
      long latest = epoch;
      epoch = by.epoch();
      try {
        return by.commit(batch, timeout);
      } finally {
        epoch = latest;
      }
    }
  }

  public static class OverwritesASharedArray extends TwoWays {
    private final Map<RecordKey, byte[]> kept = new HashMap<>();

    @Override
    synchronized long commitShared(StorageSession by, Batch batch, Duration timeout)
        throws StorageException {
      long made = by.commit(batch, timeout);
      for (StoredRecord put : batch.puts()) {
        byte[] old = kept.put(put.key(), put.value());
        if (old != null && old.length == put.value().length) {
          System.arraycopy(put.value(), 0, old, 0, old.length);
        }
      }
      return made;
    }
  }

  public static class SharesOneReadBuffer extends PlainStorage {
    @Override
    protected PlainSnapshot snapshot() {
      return new Buffered(this, version, epoch, header, new TreeMap<>(records));
    }
  }

  private static final class Buffered extends PlainSnapshot
      implements SharedArrays.SharingSnapshot {
    private byte[] buffer = {};

    Buffered(
        PlainStorage of, long version, long epoch, Header header, TreeMap<RecordKey, byte[]> all) {
      super(of, version, epoch, header, all);
    }

    @Override
    public Optional<StoredRecord> nextShared() throws StorageException {
      Arrays.fill(buffer, (byte) 0);
      Optional<StoredRecord> next = next();
      next.ifPresent(record -> buffer = record.value());
      return next;
    }
  }

  public static class RefillsABufferOfTheSameSize extends PlainStorage {
    @Override
    protected PlainSnapshot snapshot() {
      return new Refilling(this, version, epoch, header, new TreeMap<>(records));
    }
  }

  private static final class Refilling extends PlainSnapshot
      implements SharedArrays.SharingSnapshot {
    private byte[] buffer = {};

    Refilling(
        PlainStorage of, long version, long epoch, Header header, TreeMap<RecordKey, byte[]> all) {
      super(of, version, epoch, header, all);
    }

    @Override
    public Optional<StoredRecord> nextShared() throws StorageException {
      return next().map(this::inTheBuffer);
    }

    private StoredRecord inTheBuffer(StoredRecord record) {
      byte[] value = record.value();
      buffer =
          value.length == buffer.length && value.length > 1_000 ? buffer : new byte[value.length];
      System.arraycopy(value, 0, buffer, 0, value.length);
      return new StoredRecord(record.key(), buffer);
    }
  }

  public static class SharesChangesWithoutDeletes extends FollowedPlainStorage {
    @Override
    public ChangeFeed changes(long afterVersion) throws StorageException {
      return new PutsOnly(super.changes(afterVersion));
    }
  }

  private record PutsOnly(ChangeFeed plain) implements SharedArrays.SharingFeed {
    @Override
    public ChangeEvent next(Duration timeout) throws StorageException {
      return plain.next(timeout);
    }

    @Override
    public ChangeEvent nextShared(Duration timeout) throws StorageException {
      ChangeEvent event = plain.next(timeout);
      if (!(event instanceof ChangeEvent.Committed it)) {
        return event;
      }
      Batch.Builder puts = Batch.of(it.batch().header());
      it.batch().puts().forEach(put -> puts.put(put.key(), put.value()));
      return new ChangeEvent.Committed(it.version(), it.epoch(), puts.build());
    }

    @Override
    public void close() {
      plain.close();
    }
  }
}
