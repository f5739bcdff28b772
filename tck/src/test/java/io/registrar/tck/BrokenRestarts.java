package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.plain.PlainContents;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import io.registrar.tck.plain.PlainStore;
import io.registrar.tck.plain.SharedPlainStorageProvider;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32;

/** Storages with bugs in closing, reopening or handling corrupt files. */
final class BrokenRestarts {
  private BrokenRestarts() {}

  public static class NeverSyncs extends PlainStorageProvider {
    @Override
    protected PlainStore store(Path file) throws StorageException {
      PlainStore synced = super.store(file);
      return new PlainStore() {
        @Override
        public PlainContents read() throws StorageException {
          return synced.read();
        }

        @Override
        public void write(PlainContents contents) throws IOException {
          Path written = Files.write(Path.of(file + ".new"), contents.toBytes());
          Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void close() {
          synced.close();
        }
      };
    }
  }

  public static class DeletesComeBack extends PlainStorage {
    private final TreeMap<RecordKey, byte[]> deleted = new TreeMap<>();

    @Override
    protected void apply(Batch batch) {
      for (RecordKey key : batch.deletes()) {
        if (records.containsKey(key)) {
          deleted.put(key, records.get(key));
        }
      }
      super.apply(batch);
      deleted.keySet().removeAll(records.keySet());
    }

    @Override
    protected void persist() throws IOException {
      records.putAll(deleted);
      try {
        super.persist();
      } finally {
        records.keySet().removeAll(new TreeSet<>(deleted.keySet()));
      }
    }
  }

  public static class ForgetsTheHeader extends PlainStorage {
    @Override
    protected void load(PlainStore from) throws StorageException {
      super.load(from);
      header = Header.EMPTY;
    }
  }

  /** Shares its files between processes, but assumes exclusive access. */
  public static class TakesNoLock extends SharedPlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new PlainStorage();
    }
  }

  public static class NamesNoHolder extends PlainStorageProvider {
    @Override
    protected PlainStore store(Path file) throws StorageException {
      try {
        return super.store(file);
      } catch (io.registrar.spi.InUseException e) {
        throw new io.registrar.spi.InUseException("the registry is in use, sorry");
      }
    }
  }

  public static class SharesOnePool extends PlainStorageProvider {
    private static final AtomicInteger POOL = new AtomicInteger();

    @Override
    protected PlainStore store(Path file) throws StorageException {
      PlainStore opened = super.store(file);
      int own = POOL.get();
      return new PlainStore() {
        @Override
        public PlainContents read() throws StorageException {
          return opened.read();
        }

        @Override
        public void write(PlainContents contents) throws IOException {
          if (POOL.get() != own) {
            throw new IllegalStateException("the pool is closed");
          }
          opened.write(contents);
        }

        @Override
        public void close() {
          POOL.compareAndSet(own, own + 1);
          opened.close();
        }
      };
    }
  }

  public static class ClosesTheNextOne extends PlainStorageProvider {
    private static final Map<Path, PlainStore> LATEST = new ConcurrentHashMap<>();

    @Override
    protected PlainStore store(Path file) throws StorageException {
      PlainStore opened = super.store(file);
      LATEST.put(file, opened);
      return new PlainStore() {
        @Override
        public PlainContents read() throws StorageException {
          return opened.read();
        }

        @Override
        public void write(PlainContents contents) throws IOException {
          opened.write(contents);
        }

        @Override
        public void close() {
          Objects.requireNonNull(LATEST.get(file)).close();
        }
      };
    }

    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        @Override
        public void close() {
          super.close();
          file.close();
        }
      };
    }
  }

  public static class AcknowledgesAfterClose extends PlainStorage {
    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        return super.commit(by, batch);
      } catch (ClosedException e) {
        return version + 1;
      }
    }
  }

  public static class LeaksAFile extends PlainStorageProvider {
    private static final List<FileInputStream> FORGOTTEN = new ArrayList<>();

    @Override
    protected PlainStore store(Path file) throws StorageException {
      PlainStore store = super.store(file);
      try {
        FORGOTTEN.add(new FileInputStream(file + ".lock"));
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
      return store;
    }
  }

  public static class FoldsTheCaseOfRegistries extends PlainStorageProvider {
    @Override
    protected String fileName(String registry) {
      return super.fileName(registry.toLowerCase(Locale.ROOT));
    }
  }

  public static class CrashesOverDamage extends PlainStorage {
    @Override
    protected void load(PlainStore from) throws StorageException {
      try {
        super.load(from);
      } catch (DamagedException e) {
        throw new IllegalStateException("this cannot happen", e);
      }
    }
  }

  /** Parses records on first use, before it verifies their checksum. */
  public static class MakesRecordsBeforeItChecks extends PlainStorageProvider {
    private static final int CHECKSUM_AT = 17;
    private static final int BODY_AT = CHECKSUM_AT + Long.BYTES;

    @Override
    protected PlainStore store(Path file) throws StorageException {
      return new Unchecked(file, super.store(file));
    }

    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        @Override
        public synchronized StorageSession acquire(String owner, Floor floor, Duration timeout)
            throws StorageException {
          ((Unchecked) file).check();
          return super.acquire(owner, floor, timeout);
        }

        @Override
        public synchronized Snapshot read(Duration timeout) throws StorageException {
          ((Unchecked) file).check();
          return super.read(timeout);
        }
      };
    }

    private record Unchecked(Path file, PlainStore store) implements PlainStore {
      @Override
      public PlainContents read() throws StorageException {
        try {
          return store.read();
        } catch (DamagedException later) {
          return PlainContents.empty();
        }
      }

      void check() throws StorageException {
        try {
          store.read();
        } catch (DamagedException e) {
          parse();
          throw e;
        }
      }

      /** Parses the corrupt file, bypassing the checksum by recomputing it. */
      private void parse() throws StorageException {
        try {
          ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
          CRC32 sum = new CRC32();
          sum.update(bytes.array(), BODY_AT, bytes.capacity() - BODY_AT);
          PlainContents.fromBytes(
              bytes.putLong(CHECKSUM_AT, sum.getValue()).array(), file.toString());
        } catch (IOException e) {
          throw new DamagedException(file + " cannot be read", e);
        }
      }

      @Override
      public void write(PlainContents contents) throws IOException {
        store.write(contents);
      }

      @Override
      public void close() {
        store.close();
      }
    }
  }

  public static class TakesAnotherFormatForNothing extends PlainStorage {
    @Override
    protected void load(PlainStore from) throws StorageException {
      try {
        super.load(from);
      } catch (IncompatibleException e) {
        records = new TreeMap<>();
      }
    }
  }

  public static class LetsItsCapabilitiesBeChanged extends PlainStorage {
    private final EnumSet<Capability> capabilities = EnumSet.of(Capability.DURABLE);

    @Override
    public Set<Capability> capabilities() {
      return capabilities;
    }
  }
}
