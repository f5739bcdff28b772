package io.registrar.internal.registrar.move;

import io.registrar.Progress;
import io.registrar.RegistryOrigin;
import io.registrar.RegistryState;
import io.registrar.internal.base.backend.NoRecord;
import io.registrar.internal.base.value.Formats;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallVerdict;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.calls.HangGuard;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.internal.registrar.header.Sharing;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.record.Records;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.DamagedException;
import io.registrar.spi.DurationText;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.UUID;

/**
 * The target storage of a move while it catches up with the source. Used by one thread at a time.
 */
public final class MoveTarget implements AutoCloseable {
  private static final String OWNER = "a move of a registry";
  private static final String NOTE =
      "a registry is being moved here, or that was cut off: begin the move again";

  private final Storage storage;
  private final StorageSession session;
  private final Floor floor;
  private final RegistryHeader source;
  private final Header unknownFields;
  private final String id;
  private final Duration timeout;
  private Records copied;
  private boolean contentsUnknown;

  private MoveTarget(
      Storage storage,
      StorageSession session,
      Floor floor,
      Snapshot source,
      String id,
      Records copied,
      Duration timeout) {
    this.storage = storage;
    this.session = session;
    this.floor = floor;
    this.source = RegistryHeader.read(source.header());
    this.unknownFields = RegistryHeader.unknownFields(source.header());
    this.id = id;
    this.copied = copied;
    this.timeout = timeout;
  }

  /**
   * Acquires a storage that is empty or was partly filled by an earlier move of the same registry.
   *
   * @param source the registry that moves; closed by the caller
   * @throws IncompatibleException if the storage holds anything else; nothing was changed
   */
  public static MoveTarget take(Storage storage, Snapshot source, Duration timeout)
      throws StorageException {
    RegistryHeader moving = RegistryHeader.of(source.header());
    try (Snapshot before = storage.read(timeout)) {
      earlierAttemptId(before, moving);
    }
    long position = source.version() + RegistryHeader.read(source.header()).tokenOffset();
    Floor floor = new Floor(source.epoch() + Formats.AHEAD, position + Formats.AHEAD);
    StorageSession session = storage.acquire(OWNER, floor, timeout);
    try (Snapshot atFence = session.snapshot()) {
      String id = earlierAttemptId(atFence, moving).orElseGet(() -> UUID.randomUUID().toString());
      return new MoveTarget(
          storage, session, floor, source, id, StoredRegistry.records(atFence), timeout);
    } catch (StorageException | RuntimeException e) {
      session.close();
      throw e;
    }
  }

  /** The registry id that an earlier attempt assigned; empty if the storage is empty. */
  private static Optional<String> earlierAttemptId(Snapshot found, RegistryHeader moving)
      throws IncompatibleException {
    if (found.version() == 0 && found.header().isEmpty()) {
      return Optional.empty();
    }
    RegistryHeader head = RegistryHeader.of(found.header());
    boolean ours =
        Optional.ofNullable(head.source())
            .filter(from -> from.role() == RegistryOrigin.Role.MOVED)
            .filter(from -> from.registry().equals(moving.registry()))
            .isPresent();
    if (ours && head.state() == RegistryState.IMPORTING) {
      return Optional.of(head.registry());
    }
    throw new IncompatibleException(
        "the target is not empty: it holds the registry "
            + head.registry()
            + ", "
            + head.state()
            + ", with "
            + head.records()
            + " records; use another registry name or another location");
  }

  /** The registry's id in the target. */
  public String id() {
    return id;
  }

  /**
   * Writes the differences to the target and returns their number. After a failure its contents are
   * unknown, so call {@link #take} again.
   */
  public long catchUp(Records records, Progress progress) throws StorageException {
    requireKnownContents();
    contentsUnknown = true;
    Header header =
        header(new RegistryOrigin(source.registry(), 0, 0, RegistryOrigin.Role.MOVED))
            .as(RegistryState.IMPORTING, NOTE)
            .describing(records)
            .write(unknownFields);
    BatchSize usual = storage.usualBatch();
    long changed = 0;
    long bytes = 0;
    int keys = 0;
    Batch.Builder batch = Batch.of(header);
    for (Iterator<RecordKey> each = records.differences(copied); each.hasNext(); ) {
      RecordKey key = each.next();
      Optional<byte[]> value = records.bytes(key);
      int size = StoredRecord.countedBytes(key) + value.map(stored -> stored.length).orElse(0);
      if (keys > 0 && (keys == usual.keys() || bytes + size > usual.bytes())) {
        session.commit(batch.build(), timeout);
        progress.reached(changed, records.size());
        batch = Batch.of(header);
        keys = 0;
        bytes = 0;
      }
      if (value.isPresent()) {
        batch.put(key, value.get());
      } else {
        batch.delete(key);
      }
      keys++;
      bytes += size;
      changed++;
    }
    if (keys > 0) {
      session.commit(batch.build(), timeout);
      progress.reached(changed, records.size());
    }
    copied = records;
    contentsUnknown = false;
    return changed;
  }

  private void requireKnownContents() {
    if (contentsUnknown) {
      throw new IllegalStateException("a copy to the target has failed; begin the move again");
    }
  }

  /** Changes, or the end of the term, wait for this step, so a target that hangs is abandoned. */
  public void bounded(Step step) throws StorageException {
    String late =
        "the target took longer than "
            + DurationText.format(timeout.plus(CallVerdict.BLOCKED_AFTER));
    new HangGuard<StorageException>(new ForeignCalls(), hung -> new UnavailableException(late))
        .runOne(
            "registrar-move",
            CallSite.STORAGE,
            timeout,
            () -> {
              step.run();
              return true;
            });
  }

  /** Calls to the target. */
  @FunctionalInterface
  public interface Step {
    void run() throws StorageException;
  }

  /**
   * Reads the target back and compares it with what was written.
   *
   * @throws DamagedException if they differ
   */
  public void verify() throws StorageException {
    try (Snapshot back = storage.read(timeout)) {
      Records found = StoredRegistry.records(back);
      if (found.size() != copied.size() || !found.digest().equals(copied.digest())) {
        throw new DamagedException(
            "the records read back from the target differ from those written: "
                + found.size()
                + " with digest "
                + found.digest()
                + " instead of "
                + copied.size()
                + " with "
                + copied.digest());
      }
    }
  }

  /**
   * Activates the registry in the target.
   *
   * @param epoch of the source's final commit
   * @param version of that commit
   */
  void activate(long epoch, long version) throws StorageException {
    requireKnownContents();
    RegistryOrigin origin =
        new RegistryOrigin(source.registry(), epoch, version, RegistryOrigin.Role.MOVED);
    Header header =
        header(origin).as(RegistryState.ACTIVE, "").describing(copied).write(unknownFields);
    session.commit(Batch.of(header).delete(NoRecord.KEY).build(), timeout);
  }

  private RegistryHeader header(RegistryOrigin origin) {
    return source.copiedTo(id, origin);
  }

  /** The registry's identity in the target. */
  RegistrySuccessor successor(String backend) {
    return new RegistrySuccessor(
        backend, id, session.epoch(), floor.version(), Sharing.of(storage));
  }

  @Override
  public void close() {
    session.close();
  }
}
