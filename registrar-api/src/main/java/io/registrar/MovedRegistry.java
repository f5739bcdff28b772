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
   * @param old where the registry was, open
   * @param target where it has moved to, open
   * @param timeout how long one call may take, more than zero
   */
  public MovedRegistry(Storage old, Storage target, Duration timeout) {
    this.old = old;
    this.target = target;
    this.timeout = timeout;
  }

  /**
   * Whether the registry has left its old place; before that, a move is begun again by a leader.
   */
  public static boolean hasLeft(Storage old, Duration timeout) throws StorageException {
    try (Snapshot snapshot = old.read(timeout)) {
      return !snapshot.header().isEmpty()
          && RegistryHead.of(snapshot).state() == RegistryState.MOVED;
    }
  }

  /**
   * Makes the registry active at its new place, unless it is.
   *
   * @throws IncompatibleException if these two places are not those of one move
   * @throws DamagedException if not all of its records are there
   */
  public RegistryHead finish() throws StorageException {
    RegistryHeader left;
    RegistryOrigin origin;
    try (Snapshot before = old.read(timeout)) {
      left = left(before);
      origin =
          new RegistryOrigin(
              left.registry(), before.epoch(), before.version(), RegistryOrigin.Role.MOVED);
    }
    try (StorageSession session = target.acquire(OWNER, Floor.NONE, timeout)) {
      RegistryHeader there;
      Header carried;
      Records records;
      try (Snapshot atFence = session.snapshot()) {
        there = arrived(atFence, left);
        carried = RegistryHeader.carried(atFence.header());
        if (there.state() == RegistryState.ACTIVE) {
          return RegistryHead.of(there);
        }
        records = MoveTarget.read(atFence);
      }
      if (!left.describes(records)) {
        throw new DamagedException(
            "the target has "
                + records.size()
                + " records with digest "
                + records.digest()
                + ", and the registry left with "
                + left.records()
                + " with digest "
                + left.digest()
                + ": take the move back, and begin anew with an empty target");
      }
      RegistryHeader active = there.from(origin).as(RegistryState.ACTIVE, "").over(records);
      write(session, active, carried);
      return RegistryHead.of(active);
    }
  }

  /**
   * Makes the registry active at its old place again.
   *
   * @param place how masters find it there
   * @throws IncompatibleException if a master has led it at its new place, or these two places are
   *     not those of one move; nothing was changed
   */
  public RegistryHead takeBack(RegistryMove.Place place) throws StorageException {
    RegistryHeader left;
    RegistrySuccessor back;
    try (Snapshot before = old.read(timeout)) {
      left = left(before);
      back =
          new RegistrySuccessor(place.backend(), left.registry(), before.epoch(), before.version());
    }
    RegistryOrigin there =
        change(
            target,
            found -> found.movedTo(back, "back to " + place.redactedFlags()),
            found -> requireNotLed(arrived(found, left), left));
    // So machines that were told of the new place know the old one again.
    UnaryOperator<RegistryHeader> again = found -> found.from(there).as(RegistryState.ACTIVE, "");
    change(old, again, MovedRegistry::left);
    return RegistryHead.of(again.apply(left));
  }

  /** Changes a header and returns the origin that refers to that commit. */
  private RegistryOrigin change(Storage storage, UnaryOperator<RegistryHeader> how, Check check)
      throws StorageException {
    try (Snapshot before = storage.read(timeout)) {
      check.accept(before); // so that a leader there is not fenced for nothing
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

  private static RegistryHeader left(Snapshot found) throws IncompatibleException {
    RegistryHead head = RegistryHead.of(found);
    RegistryHeader header = RegistryHeader.read(found.header());
    if (header.state() != RegistryState.MOVED || header.successor() == null) {
      throw new IncompatibleException(
          "the registry "
              + head.registry()
              + " has not left its old place: it is "
              + head.state()
              + " there");
    }
    return header;
  }

  private static RegistryHeader arrived(Snapshot found, RegistryHeader left)
      throws IncompatibleException {
    RegistryHead head = RegistryHead.of(found);
    RegistrySuccessor successor = left.successor();
    if (successor == null || !successor.registry().equals(head.registry())) {
      throw new IncompatibleException(
          "the registry "
              + left.registry()
              + " has moved "
              + left.note()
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
  private static void requireNotLed(RegistryHeader there, RegistryHeader left)
      throws IncompatibleException {
    RegistrySuccessor further = there.successor();
    boolean led =
        switch (there.state()) {
          case IMPORTING -> false;
          case ACTIVE -> !there.digest().equals(left.digest());
          case MOVED -> further == null || !further.registry().equals(left.registry());
        };
    if (led) {
      throw new IncompatibleException(
          "a master has led the registry at its new place: what it has acknowledged there would be"
              + " lost; move it back as it was moved there");
    }
  }

  /** Looks at a registry before it is changed. */
  @FunctionalInterface
  private interface Check {
    void accept(Snapshot found) throws StorageException;
  }
}
