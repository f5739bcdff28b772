package io.registrar.simulation.scenario;

import java.util.List;
import java.util.stream.Stream;

/** What goes wrong in a seed, or what an operator does. {@link Faults} brings each about. */
public enum Fault {
  HAND_OVER,
  RESIGN,
  /** Up to 600 writes at once. */
  BURST,
  /** An operation does not return for a while. */
  BLOCK,
  /** One wall clock is wrong by up to two hours. */
  CLOCK,
  PAUSE,
  KILL,
  RESTART,
  POWER_CUT,
  /** A power cut of all machines. */
  BLACKOUT,
  /** Some links of one machine to the storage are slow, lossy or cut, perhaps in one direction. */
  STORAGE_LINK,
  /** The same between the admin ports. */
  PEER_LINK,
  /** All links to the storage. */
  OUTAGE,
  /** A disk is slow or full, or fails its syncs or its reads. */
  DISK,
  LOST_DISK,
  /** A rollout with a migration, which may be aborted or be an inverse one. */
  DEPLOY,
  /** The database revokes the lease, or takes no writes. */
  DATABASE,
  /** A backup, and later a restore in place. */
  RESTORE,
  MOVE,
  /** A byte changes in the log of up to three running members. */
  ROT,
  /** A member is removed, and added again. */
  MEMBERS;

  /**
   * @throws IllegalArgumentException if a name is neither a fault's nor {@code none}
   */
  public static List<Fault> named(List<String> names) {
    List<Fault> found = Stream.of(values()).filter(it -> names.contains(it.name())).toList();
    if (found.size() < names.stream().filter(it -> !it.equals("none")).distinct().count()) {
      throw new IllegalArgumentException("--faults takes none, or some of " + List.of(values()));
    }
    return found;
  }

  boolean fits(boolean onLog) {
    return switch (this) {
      case DATABASE, RESTORE, MOVE -> !onLog;
      case ROT, MEMBERS -> onLog;
      default -> true;
    };
  }
}
