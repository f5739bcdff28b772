package io.registrar.log.internal.runtime;

import static io.registrar.log.internal.runtime.SyncRules.require;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.storage.DamagedRegion;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/**
 * A store in memory that knows what it has synced. Before and after each effect it calls the test,
 * which holds the write for as long as it does other things in that call.
 */
public final class HeldStore implements RecordStore {
  private final List<DurableRecord> records = new ArrayList<>();
  private final Random random;
  private final SyncRules rules;
  private final Runnable hold;
  private RecordFacts written = new RecordFacts();
  private RecordFacts synced = new RecordFacts();
  private Position begin = Position.ZERO;
  private Damage damage;
  private int syncedRecords;
  private int progress;
  private boolean writing;
  private boolean failed;

  /** Opens a store on what an earlier one has left. */
  public HeldStore(Optional<HeldStore> earlier, Random random, SyncRules rules, Runnable hold) {
    this.random = random;
    this.rules = rules;
    this.hold = hold;
    earlier.ifPresent(it -> write(it.afterPowerLoss()));
    this.damage =
        earlier.filter(it -> records.isEmpty()).map(it -> it.damage).orElse(Damage.none());
    syncWritten();
  }

  private List<DurableRecord> afterPowerLoss() {
    // Whole batches are lost or kept; PowerLossTest tears them.
    return records.subList(0, random.nextInt(3) == 0 ? records.size() : syncedRecords);
  }

  public RecordFacts synced() {
    return synced;
  }

  /** From now on every write and sync fails, also one that is held. */
  public void fail() {
    failed = true;
  }

  /** Waits for the test, as a disk may at any point of a job. */
  public void hold() throws IOException {
    require(!writing, "two jobs use the store at once", written.started());
    writing = true;
    hold.run();
    writing = false;
    if (failed) {
      throw new DiskFailure();
    }
  }

  @Override
  public void append(List<DurableRecord> batch, Supplier<List<DurableRecord>> checkpoint)
      throws IOException {
    require(
        !records.isEmpty()
            || batch.get(0) instanceof DurableRecord.Started
            || batch.get(0) instanceof DurableRecord.Joined,
        "an empty store is given the records of another",
        batch);
    hold();
    write(batch);
    hold();
    if (random.nextInt(6) == 0) {
      List<DurableRecord> first = checkpoint.get();
      rules.checkpoint(first, written);
      sync();
      write(first);
      sync();
    }
  }

  private void write(List<DurableRecord> batch) {
    records.addAll(batch);
    batch.forEach(written::add);
  }

  @Override
  public void sync() throws IOException {
    progress += random.nextInt(2); // a sync of something else, such as the directory
    hold();
    syncWritten();
    hold();
  }

  private void syncWritten() {
    for (DurableRecord durable : records.subList(syncedRecords, records.size())) {
      synced.add(durable);
      rules.synced(durable, synced);
    }
    syncedRecords = records.size();
    progress++;
  }

  @Override
  public void truncate(Footing footing) throws IOException {
    rules.truncates(footing, synced);
    sync();
    begin = Position.max(begin, footing.base().begin());
  }

  @Override
  public Hold holdEntries() {
    throw new AssertionError("no test reads records from this store");
  }

  @Override
  public List<Entry> read(Position from, Position through, int maxBytes) {
    require(!begin.isAfter(from), "a position is read after its truncation", from);
    List<Entry> found = new ArrayList<>();
    long bytes = 0;
    for (Position at = from; !at.isAfter(through) && bytes <= maxBytes; at = at.next()) {
      Optional<Entry> entry = written.entry(at);
      require(entry.isPresent(), "a position is read before it is written", at);
      found.add(entry.orElseThrow());
      bytes += entry.orElseThrow().content().encodedSize();
    }
    return found;
  }

  @Override
  public void setAside() {
    require(!writing, "the store is set aside during a job", written.started());
    damage = Damage.lost(written.footing().map(it -> it.base().ensemble()));
    records.clear();
    written = new RecordFacts();
    synced = new RecordFacts();
    begin = Position.ZERO;
    syncedRecords = 0;
  }

  @Override
  public void close() {
    require(!writing, "the store is closed during a job", written.started());
  }

  @Override
  public Iterable<DurableRecord> survived() {
    return List.copyOf(records);
  }

  @Override
  public Damage damage() {
    return damage;
  }

  @Override
  public List<DamagedRegion> damagedRegions() {
    return List.of();
  }

  @Override
  public int progress() {
    return progress;
  }

  @Override
  public Optional<Path> deletedFile() {
    return Optional.empty();
  }

  @Override
  public boolean deleteObsoleteSegment() {
    return false;
  }

  /** The failure that the test has asked for. */
  public static final class DiskFailure extends IOException {
    private static final long serialVersionUID = 1L;
  }
}
