package io.registrar.log.sim.endurance;

/** What may last throughout a run. Each seed switches each on or off for itself. */
enum Hardship {
  /** The links of a minority go down and come back, again and again. */
  FLAPPING_LINK,
  /** Some links of a minority carry nothing, in one direction or both. */
  BROKEN_LINK,
  /** A minority's disks hang for up to 20 s at a time. */
  HANGING_DISK,
  /** A minority loses its power, and starts again. */
  RESTARTS,
  /** The minority has led before, and was cut off with its requests open. */
  FORMER_LEADER,
  /** The minority recovers, and another suffers before it may have caught up. */
  TURNS,
  /** Every sync on every disk takes up to two election timeouts. */
  SLOW_DISKS,
  /** Each machine sends as little as 8 Mbit/s. */
  THIN_LINKS,
  /** A round trip takes up to two fifths of the election timeout. */
  DISTANCE,
  /** Commits of up to 3 MiB, and snapshots in chunks of up to 1 MiB. */
  BULK,

  /** A minority receives less than the others commit. */
  NARROW_LINK
}
