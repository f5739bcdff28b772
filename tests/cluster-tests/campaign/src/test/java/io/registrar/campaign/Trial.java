package io.registrar.campaign;

import io.registrar.campaign.cluster.Engine;
import java.util.List;

/** Faults of a cluster that is otherwise sound, under which more is promised than safety. */
enum Trial {
  /** On every storage: see {@link HungLeader}. */
  HUNG_LEADER(Fault.HUNG_DISK),
  /** One standby's links, disk and process suffer a {@link Hail}. */
  STANDBY_FAULTS(Fault.SILENCE),
  /** The leader is cut off, and gets only writes that it must refuse. No commit tells it so. */
  UNAWARE_LEADER(Fault.BROWNOUT),
  /** All syncs crawl. */
  SLOW_DISKS(Fault.CRAWLING_DISK),
  /** The leader's disk hangs for a while and stays slow, under floods of large writes. */
  BULK_ON_A_SLOW_DISK(Fault.HUNG_DISK),
  /** All links are thin, under a flood of large writes and the snapshot that it causes. */
  BULK_ON_THIN_LINKS(Fault.THIN_LINKS),
  /** A standby misses a flood of large writes, and then catches up over thin links. */
  CATCH_UP(Fault.THIN_LINKS);

  private final Fault needed;

  Trial(Fault needed) {
    this.needed = needed;
  }

  boolean suits(Engine engine, List<Fault> faults) {
    return faults.contains(needed) && (engine == Engine.LOG || this == HUNG_LEADER);
  }
}
