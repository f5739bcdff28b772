package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.storage.DamagedRegion;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A store whose writes, syncs and reads are watched, and may be made to fail. */
public final class WatchedStore implements RecordStore {
  /** Told before the store is. */
  public interface Watch {
    void appending(List<DurableRecord> records) throws IOException;

    void syncing() throws IOException;

    default void reading() throws IOException {
      // Ignored by default.
    }

    default void deleting() throws IOException {
      // Ignored by default.
    }
  }

  private final RecordStore store;
  private final Watch watch;

  public WatchedStore(RecordStore store, Watch watch) {
    this.store = store;
    this.watch = watch;
  }

  @Override
  public Iterable<DurableRecord> survived() {
    return store.survived();
  }

  @Override
  public Damage damage() {
    return store.damage();
  }

  @Override
  public List<DamagedRegion> damagedRegions() {
    return store.damagedRegions();
  }

  @Override
  public void append(List<DurableRecord> records, Supplier<List<DurableRecord>> checkpoint)
      throws IOException {
    watch.appending(records);
    store.append(records, checkpoint);
  }

  @Override
  public void sync() throws IOException {
    watch.syncing();
    store.sync();
  }

  @Override
  public int progress() {
    return store.progress();
  }

  @Override
  public Optional<Path> deletedFile() {
    return store.deletedFile();
  }

  @Override
  public Hold holdEntries() {
    return store.holdEntries();
  }

  @Override
  public List<Entry> read(Position from, Position through, int most) throws IOException {
    watch.reading();
    return store.read(from, through, most);
  }

  @Override
  public void truncate(Footing footing) throws IOException {
    store.truncate(footing);
  }

  @Override
  public boolean deleteObsoleteSegment() throws IOException {
    watch.deleting();
    return store.deleteObsoleteSegment();
  }

  @Override
  public void setAside() throws IOException {
    store.setAside();
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
