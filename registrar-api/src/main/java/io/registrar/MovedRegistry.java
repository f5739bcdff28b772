package io.registrar;

import io.registrar.internal.registrar.header.FencedHead;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.record.Records;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup.Head;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Objects;

/**
 * [For embedders] The source and target of a move that the source has already committed. Finishes
 * an interrupted move, or undoes one whose target is unchanged.
 *
 * <p>Both steps first read without fencing, so that a mistaken one deposes nobody. Before either
 * activates a place, it fences both and reads both again: a commit of an earlier, interrupted step
 * may still be on its way to the other place.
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
    Ends before = read();
    before.requireNotMovedOn();
    if (before.there().state() == RegistryState.ACTIVE) { // a master may be leading there
      return RegistryHead.of(before.there());
    }
    try (FencedHead from = FencedHead.acquire(old, OWNER, Floor.NONE, timeout);
        FencedHead to = FencedHead.acquire(target, OWNER, before.floor(), timeout)) {
      Ends now = readFenced(from, to);
      now.requireNotMovedOn();
      if (now.there().state() == RegistryState.ACTIVE) {
        return RegistryHead.of(now.there());
      }
      Records records = to.records();
      now.requireComplete(records);
      RegistryOrigin origin = origin(now.source(), from.head(), from.head().version());
      RegistryHeader active =
          now.there().from(origin).as(RegistryState.ACTIVE, "").describing(records);
      to.replace(active);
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
    Ends before = read();
    before.requireNotLed();
    // Tokens need versions a gap beyond the new origin, which is less than a gap beyond its floor.
    Floor beyond = new Floor(0, before.floor().version() + 2 * RegistryImport.AHEAD);
    try (FencedHead from = FencedHead.acquire(old, OWNER, beyond, timeout);
        FencedHead to = FencedHead.acquire(target, OWNER, before.floor(), timeout)) {
      Ends now = readFenced(from, to);
      now.requireNotLed();
      Head source = from.head();
      RegistrySuccessor back =
          new RegistrySuccessor(
              place.backend(), now.source().registry(), source.epoch(), source.version(), null);
      long left = to.replace(now.there().movedTo(back, "back to " + place.redactedFlags()));
      // This origin lets machines whose witness points to the target accept the source again.
      RegistryHeader active =
          now.source().from(origin(now.there(), to.head(), left)).as(RegistryState.ACTIVE, "");
      from.replace(active);
      return RegistryHead.of(active);
    }
  }

  private static RegistryOrigin origin(RegistryHeader left, Head atFence, long version) {
    return new RegistryOrigin(left.registry(), atFence.epoch(), version, RegistryOrigin.Role.MOVED);
  }

  private Ends read() throws StorageException {
    RegistryHeader source;
    try (Snapshot snapshot = old.read(timeout)) {
      source = RegistryHeader.of(snapshot.header());
    }
    Ends.requireMoved(source);
    try (Snapshot snapshot = target.read(timeout)) {
      if (snapshot.header().isEmpty()) {
        throw Ends.wrongTarget(source, "the target holds no registry");
      }
      return Ends.of(source, RegistryHeader.of(snapshot.header()));
    }
  }

  /**
   * Confirming the first fence after the second shows that both held at once. Of two steps that get
   * this far, the later has therefore fenced the earlier in both places.
   */
  private static Ends readFenced(FencedHead from, FencedHead to) throws StorageException {
    from.confirm();
    return Ends.of(from.header(), to.header());
  }

  /** The headers of a moved source and of the registry that it points to. */
  private record Ends(RegistryHeader source, RegistryHeader there) {
    static Ends of(RegistryHeader source, RegistryHeader there) throws IncompatibleException {
      if (!requireMoved(source).registry().equals(there.registry())) {
        throw wrongTarget(
            source, "not to the registry " + there.registry() + " that is at the target");
      }
      return new Ends(source, there);
    }

    static RegistrySuccessor requireMoved(RegistryHeader source) throws IncompatibleException {
      RegistrySuccessor successor = source.successor();
      if (source.state() != RegistryState.MOVED || successor == null) {
        throw new IncompatibleException(
            "the registry "
                + source.registry()
                + " has not moved from the source: it is "
                + source.state()
                + " there");
      }
      return successor;
    }

    static IncompatibleException wrongTarget(RegistryHeader source, String found) {
      return new IncompatibleException(
          "the registry "
              + source.registry()
              + " has moved "
              + source.note()
              + ", and "
              + found
              + "; check the target's settings and mounts, or, if it is lost for good, save the source"
              + " with 'registrar snapshot save' and restore that file");
    }

    Floor floor() {
      return Objects.requireNonNull(source.successor()).floor();
    }

    /** Activating a target that has moved on would leave two active registries. */
    void requireNotMovedOn() throws IncompatibleException {
      if (hasMovedOn()) {
        throw new IncompatibleException(
            "this move is complete, and the registry has since moved "
                + there.note()
                + "; start the masters with those settings");
      }
    }

    /**
     * A new leader's first commit records its identity and so changes the digest. A leader that
     * continued after its own move changes it with its first write. A target marked as moved was
     * led, unless this undo marked it.
     */
    void requireNotLed() throws IncompatibleException {
      boolean changed =
          there.state() == RegistryState.ACTIVE && !there.digest().equals(source.digest());
      if (changed || hasMovedOn()) {
        throw new IncompatibleException(
            "a master has led the registry in the target, so acknowledged changes would be"
                + " lost; run a normal move in the opposite direction instead");
      }
    }

    private boolean hasMovedOn() {
      RegistrySuccessor further = there.successor();
      return there.state() == RegistryState.MOVED
          && (further == null || !further.registry().equals(source.registry()));
    }

    void requireComplete(Records records) throws DamagedException {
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
    }
  }
}
