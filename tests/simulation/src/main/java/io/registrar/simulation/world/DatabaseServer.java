package io.registrar.simulation.world;

import io.registrar.RegistryState;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.FencedException;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.ElectionCell;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;

/** One registry's state at a server, which runs on no thread and never fails by itself. */
public final class DatabaseServer {
  final World world;
  final Database.Traits traits;

  Header header = Header.EMPTY;
  HashPMap<RecordKey, StoredRecord> records = HashTreePMap.empty();
  long version;
  long epoch;

  /** Completes at the next commit. */
  CompletableFuture<Boolean> changed = new CompletableFuture<>();

  Optional<ElectionCell.Tagged> cell = Optional.empty();

  /** While this is set, commits are refused. */
  public boolean readOnly;

  private final Backend.Listener listener;
  private final TreeMap<Long, ChangeEvent> journal = new TreeMap<>();
  private String id = "";
  private long forgotten;
  private long cellWrites;
  private RegistryState state = RegistryState.ACTIVE;

  DatabaseServer(World world, Database.Traits traits, Backend.Listener listener) {
    this.world = world;
    this.traits = traits;
    this.listener = listener;
  }

  public StorageSource from(Host host) {
    return () -> DatabaseClient.open(this, host);
  }

  /** The id of its registry. */
  public String registry() {
    return id;
  }

  public boolean hasMoved() {
    return state == RegistryState.MOVED;
  }

  /** Its holder learns of that only at its next renewal. */
  public void revokeLease() {
    cell = Optional.empty();
  }

  boolean replaceCell(Optional<String> tag, byte[] bytes) {
    boolean fits = tag.equals(cell.map(ElectionCell.Tagged::tag));
    cell = fits ? Optional.of(new ElectionCell.Tagged(bytes, Long.toString(++cellWrites))) : cell;
    return fits;
  }

  boolean requireLatest(long session) throws FencedException {
    if (session != epoch) {
      throw new FencedException("epoch " + session + " was fenced by epoch " + epoch);
    }
    return true;
  }

  long commit(long session, long floor, Batch batch) throws StorageException {
    requireLatest(session);
    if (readOnly) {
      throw new UnavailableException("the database takes no writes");
    }
    records = records.minusAll(batch.deletes());
    batch.puts().forEach(put -> records = records.plus(put.key(), put));
    header = batch.header();
    version = Math.max(version, floor) + 1;
    journal.put(version, new ChangeEvent.Committed(version, epoch, batch));
    if (journal.size() > traits.commitsKept()) {
      forgotten = journal.pollFirstEntry().getKey();
    }
    RegistryState before = state;
    RegistryHeader read = RegistryHeader.of(header);
    state = read.state();
    id = read.registry();
    if (before != RegistryState.IMPORTING && state != RegistryState.IMPORTING) {
      listener.committed(version, batch);
    }
    CompletableFuture<Boolean> awaited = changed;
    changed = new CompletableFuture<>();
    awaited.complete(true);
    return version;
  }

  List<ChangeEvent> changesAfter(long position) {
    return position < forgotten || position > version
        ? List.of(new ChangeEvent.StartFromSnapshot(forgotten))
        : List.copyOf(journal.tailMap(position, false).values());
  }
}
