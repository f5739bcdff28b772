package io.registrar.log.sim.endurance;

import io.registrar.log.internal.consensus.step.ReplicaLimits;
import io.registrar.log.sim.RandomStream;
import java.util.EnumSet;
import java.util.Set;

/**
 * What one seed draws. Times are virtual milliseconds, with the default timeouts.
 *
 * @param fromTheStart whether the first election already meets the slow disks and links
 * @param bytesAMilli what one machine can send, to all peers together
 * @param largestCommit in real bytes; see {@link #weight}
 */
record Conditions(
    Set<Hardship> hardships,
    int members,
    boolean fromTheStart,
    long syncMillis,
    long oneWayMillis,
    long bytesAMilli,
    int largestCommit) {
  /** To keep runs quick, each byte of a large frame stands for so many. */
  static final int SCALE = 16;

  static final int LARGEST_CHUNK = (1 << 20) / SCALE;

  static final ReplicaLimits BOUNDS =
      new ReplicaLimits(
          ReplicaLimits.DEFAULT.entryBytes() / SCALE,
          ReplicaLimits.DEFAULT.pending(),
          ReplicaLimits.DEFAULT.catchUpBytes() / SCALE,
          ReplicaLimits.DEFAULT.distance(),
          ReplicaLimits.DEFAULT.unsyncedBytes() / SCALE);

  private static final int SMALL_BYTES = 2 << 10;
  private static final long GIGABIT = 125_000;

  static Conditions draw(long seed, Set<Hardship> allowed) {
    RandomStream random = RandomStream.of(seed, "conditions");
    Set<Hardship> on = EnumSet.noneOf(Hardship.class);
    for (Hardship hardship : Hardship.values()) {
      if (random.perMille(500) && allowed.contains(hardship)) {
        on.add(hardship);
      }
    }
    return new Conditions(
        on,
        random.perMille(700) ? 3 : 5,
        random.perMille(500),
        on.contains(Hardship.SLOW_DISKS) ? random.between(100, 2_000) : 2,
        on.contains(Hardship.DISTANCE) ? random.between(10, 200) : 1,
        on.contains(Hardship.THIN_LINKS) ? random.between(1_000, 4_000) : GIGABIT,
        on.contains(Hardship.BULK)
            ? (int) random.between(1, (3 << 20) / SCALE) + SMALL_BYTES
            : 1_500);
  }

  /** The same members, before any trouble. */
  Conditions mild() {
    return new Conditions(hardships, members, fromTheStart, 2, 1, GIGABIT, largestCommit);
  }

  boolean has(Hardship hardship) {
    return hardships.contains(hardship);
  }

  /** How many bytes of a link a frame takes. */
  static long weight(long bytes) {
    return bytes > SMALL_BYTES ? bytes * SCALE : bytes;
  }

  /** The time to send so many bytes to every peer. */
  long transferMillis(long bytes) {
    return weight(bytes) * (members - 1) / bytesAMilli;
  }

  /** What disks and links demand for one entry. It may have to wait for a sync that has begun. */
  long roundMillis(long bytes) {
    return 2 * syncMillis + 2 * oneWayMillis + transferMillis(bytes);
  }

  /** The longest wait for a commit: it may follow a chunk, and meet a lagging member's fetch. */
  long patienceMillis() {
    int chunk = has(Hardship.BULK) ? LARGEST_CHUNK : 0;
    return 1_000 + 2 * (roundMillis(largestCommit) + roundMillis(chunk));
  }
}
