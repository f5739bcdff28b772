package io.registrar;

import static io.registrar.RegistryState.IMPORTING;

import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Fills an empty storage with the records of another registry, such as a saved one.
 *
 * <p>The new registry has an id of its own, and says where it comes from. It goes on {@value
 * #AHEAD} epochs and versions further, for nobody knows what followed the copy: so no number ever
 * means two states. Until all records are there, and were read back, it is {@link
 * RegistryState#IMPORTING}, and no master leads it.
 *
 * <p>What is cut off can be begun again: the same records go on where they stopped. Nothing else
 * takes a storage that is half full for an empty one.
 */
public final class RegistryImport {
  /** How much further the epochs and versions of the new registry go on. */
  public static final long AHEAD = 1L << 32;

  private static final String OWNER = "an import of records";
  private static final String NOTE = "it is being filled, or that was cut off: begin it again";

  private final Source source;
  private final Storage target;
  private final RegistryOrigin.Role role;
  private final Progress progress;
  private final Duration timeout;

  /**
   * @param source where the records are
   * @param target where they go; it stays open
   * @param role what the new registry is for
   * @param progress is told of each record that is in the target
   * @param timeout how long one call to the target may take, more than zero
   */
  public RegistryImport(
      Source source,
      Storage target,
      RegistryOrigin.Role role,
      Progress progress,
      Duration timeout) {
    this.source = source;
    this.target = target;
    this.role = role;
    this.progress = progress;
    this.timeout = timeout;
  }

  /** Where the records are: each snapshot has the same ones, in the same order. */
  @FunctionalInterface
  public interface Source {
    Snapshot open() throws StorageException;
  }

  /**
   * What came of it.
   *
   * @param head of the new registry
   * @param epoch that it is at
   * @param version that it is at
   */
  public record Imported(RegistryHead head, long epoch, long version) {}

  /**
   * Fills the target. Everything is checked before anything is written: all of the source, whether
   * the target takes each record, and whether it is empty. Blocks.
   *
   * @throws IncompatibleException if the target is not empty, or the source of a newer program
   * @throws LimitExceededException if a record is too large for the target
   * @throws DamagedException if the source is not whole, or the target gives back something else
   * @throws StorageException if either fails; begin again to go on
   */
  public Imported run() throws StorageException {
    Whole whole = check();
    try (Snapshot before = target.read(timeout)) {
      begin(before, whole);
    }
    Floor floor = new Floor(whole.epoch() + AHEAD, whole.version() + AHEAD);
    try (StorageSession session = target.acquire(OWNER, floor, timeout)) {
      RegistryHeader begun;
      try (Snapshot atFence = session.snapshot()) {
        begun = begin(atFence, whole);
      }
      ImportWriter writer = new ImportWriter(session, begun, whole.carried(), target, timeout);
      try (Snapshot records = source.open()) {
        writer.fill(records, whole.header().records(), progress);
      }
      requireSame(whole.tally());
      RegistryHeader active = begun.as(RegistryState.ACTIVE, "").over(whole.tally());
      return new Imported(RegistryHead.of(active), session.epoch(), writer.finish(active));
    }
  }

  /** Reads all of the source once, before anything is written. */
  private Whole check() throws StorageException {
    try (Snapshot all = source.open()) {
      RegistryHead head = RegistryHead.of(all);
      if (head.level() > RegistryHeader.NEWEST_LEVEL) {
        throw new IncompatibleException(
            "the records are at feature level "
                + head.level()
                + ", and this program knows levels up to "
                + RegistryHeader.NEWEST_LEVEL
                + "; use a newer program");
      }
      CountAndDigest countAndDigest = CountAndDigest.NONE;
      for (Optional<StoredRecord> next = all.next(); next.isPresent(); next = all.next()) {
        target
            .limits()
            .check(Batch.of(Header.EMPTY).put(next.get().key(), next.get().value()).build());
        countAndDigest = countAndDigest.with(next.get());
      }
      if (!countAndDigest.equals(new CountAndDigest(head.records(), head.digest()))) {
        throw new DamagedException(
            "the records are not those that their header speaks of: it counts "
                + head.records()
                + ", and there are "
                + countAndDigest.records());
      }
      Header stored = all.header();
      return new Whole(
          RegistryHeader.read(stored), RegistryHeader.carried(stored), all.epoch(), all.version());
    }
  }

  /** The header to go on from: a new one, or that of the same import, which was cut off. */
  private RegistryHeader begin(Snapshot found, Whole whole) throws IncompatibleException {
    RegistryOrigin origin =
        new RegistryOrigin(whole.header().registry(), whole.epoch(), whole.version(), role);
    if (found.version() == 0 && found.header().isEmpty()) {
      return whole.header().copiedTo(UUID.randomUUID().toString(), origin).as(IMPORTING, NOTE);
    }
    RegistryHead head = RegistryHead.of(found);
    if (head.state() == IMPORTING && head.origin().filter(origin::isOfSameRecords).isPresent()) {
      return RegistryHeader.read(found.header()).from(origin);
    }
    throw new IncompatibleException(
        "the target is not empty: it holds the registry "
            + head.registry()
            + " with "
            + head.records()
            + " records, "
            + (head.state() == IMPORTING
                ? "which is being filled from another source: begin that again"
                : "at version " + found.version())
            + "; to fill an empty one, give another --registry_name, or another place");
  }

  private void requireSame(CountAndDigest whole) throws StorageException {
    CountAndDigest countAndDigest = CountAndDigest.NONE;
    try (Snapshot back = target.read(timeout)) {
      for (Optional<StoredRecord> next = back.next(); next.isPresent(); next = back.next()) {
        countAndDigest = countAndDigest.with(next.get());
      }
    }
    if (!countAndDigest.equals(whole)) {
      throw new DamagedException(
          "the target gives back other records than it was given: "
              + countAndDigest.records()
              + " with digest "
              + countAndDigest.digest()
              + " instead of "
              + whole.records()
              + " with "
              + whole.digest()
              + "; it was not made active");
    }
  }

  /** All that is known of the source once it was read. */
  private record Whole(RegistryHeader header, Header carried, long epoch, long version) {
    CountAndDigest tally() {
      return new CountAndDigest(header.records(), header.digest());
    }
  }
}
