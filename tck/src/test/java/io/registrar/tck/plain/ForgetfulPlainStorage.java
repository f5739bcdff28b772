package io.registrar.tck.plain;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.StorageTarget;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** A plain storage with merged changes, whose engine can be told to forget all earlier versions. */
public class ForgetfulPlainStorage extends MergingPlainStorage {
  private static final Map<Path, ForgetfulPlainStorage> OPEN = new ConcurrentHashMap<>();

  /** The kit's hook; other plain storages have nothing to forget. */
  public static void forget(StorageTarget target) {
    Optional.ofNullable(OPEN.get(target.workDirectory())).ifPresent(ForgetfulPlainStorage::forget);
  }

  /** Versions below this one cannot be read any more. */
  protected long oldest;

  private synchronized void forget() {
    kept.clear();
    before = version;
    oldest = version;
  }

  void opensIn(Path workDirectory) {
    OPEN.put(workDirectory, this);
  }

  @Override
  protected PlainSnapshot snapshot() {
    return new PlainSnapshot(this, version, epoch, header, new TreeMap<>(records)) {
      @Override
      public Optional<StoredRecord> next() throws StorageException {
        synchronized (ForgetfulPlainStorage.this) {
          Optional<StoredRecord> next = super.next();
          return next.isPresent() && version() < oldest ? forgotten(next.get().key()) : next;
        }
      }
    };
  }

  /** What a snapshot answers for a record of a version that is gone. */
  protected Optional<StoredRecord> forgotten(RecordKey key) throws StorageException {
    throw new UnavailableException("the version of this snapshot was forgotten");
  }

  @Override
  public void close() {
    OPEN.values().remove(this);
    super.close();
  }
}
