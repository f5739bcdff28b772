package io.registrar;

import io.registrar.record.Records;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * The source and target of a move that the source has already committed. Finishes an interrupted
 * move, or undoes one whose target is unchanged.
 */
public final class MovedRegistry {
  private static final String OWNER = "a move of a registry";

  private final Storage old;
  private final Storage target;
  private final Duration timeout;

  /**
   * @param old the open source storage
   * @param target the open target storage
   * @param timeout the positive timeout for each storage call
   */
  public MovedRegistry(Storage old, Storage target, Duration timeout) {
    this.old = old;
    this.target = target;
    this.timeout = timeout;
  }

  /** Whether the source has committed the move. If not, a leader must restart the move. */
  public static boolean hasLeft(Storage old, Duration timeout) throws StorageException {
    try (Snapshot snapshot = old.read(timeout)) {
      return !snapshot.header().isEmpty()
          && RegistryHead.of(snapshot).state() == RegistryState.MOVED;
    }
  }

  /**
   * Activates the registry in the target unless it is already active.
   *
   * @throws IncompatibleException if the storages are not the source and target of one move
   * @throws DamagedException if the target lacks records
   */
  public RegistryHead finish() throws StorageException {
    RegistryHeader source;
    RegistryOrigin origin;
    try (Snapshot before = old.read(timeout)) {
      source = readSourceHeader(before);
      origin =
          new RegistryOrigin(
              source.registry(), before.epoch(), before.version(), RegistryOrigin.Role.MOVED);
    }
    try (Snapshot before = target.read(timeout)) { // a master may be leading there
      RegistryHeader there = readHeaderToFinish(before, source);
      if (there.state() == RegistryState.ACTIVE) {
        return RegistryHead.of(there);
      }
    }
    try (StorageSession session = target.acquire(OWNER, Floor.NONE, timeout)) {
      RegistryHeader there;
      Header carried;
      Records records;
      try (Snapshot atFence = session.snapshot()) {
        there = readHeaderToFinish(atFence, source);
        carried = RegistryHeader.carried(atFence.header());
        if (there.state() == RegistryState.ACTIVE) {
          return RegistryHead.of(there);
        }
        records = MoveTarget.read(atFence);
      }
      if (!source.describes(records)) {
        throw new DamagedException(
            "the target has "
                + records.size()
                + " records with digest "
                + records.digest()
                + ", but the source had "
                + source.records()
                + " with digest "
                + source.digest()
                + ": take the move back and retry with an empty target");
      }
      RegistryHeader active = there.from(origin).as(RegistryState.ACTIVE, "").describing(records);
      write(session, active, carried);
      return RegistryHead.of(active);
    }
  }

  /**
   * Reactivates the registry in the source.
   *
   * @param place the source's location
   * @throws IncompatibleException if a master has led the registry in the target, or the storages
   *     are not the source and target of one move; nothing was changed
   */
  public RegistryHead takeBack(RegistryMove.Place place) throws StorageException {
    RegistryHeader source;
    RegistrySuccessor back;
    try (Snapshot before = old.read(timeout)) {
      source = readSourceHeader(before);
      back =
          new RegistrySuccessor(
              place.backend(), source.registry(), before.epoch(), before.version());
    }
    RegistryOrigin there =
        change(
            target,
            found -> found.movedTo(back, "back to " + place.redactedFlags()),
            found -> requireNotLed(readTargetHeader(found, source), source));
    // This origin lets machines whose witness points to the target accept the source again.
    UnaryOperator<RegistryHeader> reactivate =
        found -> found.from(there).as(RegistryState.ACTIVE, "");
    change(old, reactivate, MovedRegistry::readSourceHeader);
    return RegistryHead.of(reactivate.apply(source));
  }

  /** Changes a header and returns the origin that refers to that commit. */
  private RegistryOrigin change(Storage storage, UnaryOperator<RegistryHeader> how, Check check)
      throws StorageException {
    try (Snapshot before = storage.read(timeout)) {
      check.accept(before); // avoids fencing a leader needlessly
    }
    try (StorageSession session = storage.acquire(OWNER, Floor.NONE, timeout)) {
      RegistryHeader changed;
      Header carried;
      try (Snapshot atFence = session.snapshot()) {
        check.accept(atFence);
        changed = how.apply(RegistryHeader.read(atFence.header()));
        carried = RegistryHeader.carried(atFence.header());
      }
      long version = write(session, changed, carried);
      return new RegistryOrigin(
          changed.registry(), session.epoch(), version, RegistryOrigin.Role.MOVED);
    }
  }

  private long write(StorageSession session, RegistryHeader header, Header carried)
      throws StorageException {
    return session.commit(
        Batch.of(header.write(carried)).delete(RegistryHeader.NO_RECORD).build(), timeout);
  }

  private static RegistryHeader readSourceHeader(Snapshot found) throws IncompatibleException {
    RegistryHead head = RegistryHead.of(found);
    RegistryHeader header = RegistryHeader.read(found.header());
    if (header.state() != RegistryState.MOVED || header.successor() == null) {
      throw new IncompatibleException(
          "the registry "
              + head.registry()
              + " has not moved from the source: it is "
              + head.state()
              + " there");
    }
    return header;
  }

  /** Activating a target that has moved on would leave two active registries. */
  private static RegistryHeader readHeaderToFinish(Snapshot found, RegistryHeader source)
      throws IncompatibleException {
    RegistryHeader there = readTargetHeader(found, source);
    if (hasMovedOn(there, source)) {
      throw new IncompatibleException(
          "this move is complete, and the registry has since moved "
              + there.note()
              + "; start the masters with those flags");
    }
    return there;
  }

  private static boolean hasMovedOn(RegistryHeader there, RegistryHeader source) {
    RegistrySuccessor further = there.successor();
    return there.state() == RegistryState.MOVED
        && (further == null || !further.registry().equals(source.registry()));
  }

  private static RegistryHeader readTargetHeader(Snapshot found, RegistryHeader source)
      throws IncompatibleException {
    RegistryHead head = RegistryHead.of(found);
    RegistrySuccessor successor = source.successor();
    if (successor == null || !successor.registry().equals(head.registry())) {
      throw new IncompatibleException(
          "the registry "
              + source.registry()
              + " has moved "
              + source.note()
              + ", and not to the registry "
              + head.registry()
              + " that is at the target");
    }
    return RegistryHeader.read(found.header());
  }

  /**
   * A new leader's first commit records its identity and so changes the digest. A leader that
   * continued after its own move changes it with its first write. A target marked as moved was led,
   * unless this undo marked it.
   */
  private static void requireNotLed(RegistryHeader there, RegistryHeader source)
      throws IncompatibleException {
    boolean led =
        switch (there.state()) {
          case IMPORTING -> false;
          case ACTIVE -> !there.digest().equals(source.digest());
          case MOVED -> hasMovedOn(there, source);
        };
    if (led) {
      throw new IncompatibleException(
          "a master has led the registry in the target, so acknowledged changes would be"
              + " lost; run a normal move in the opposite direction instead");
    }
  }

  /** Validates a registry before it is changed. */
  @FunctionalInterface
  private interface Check {
    void accept(Snapshot found) throws StorageException;
  }
}
