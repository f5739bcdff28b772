package io.registrar.log.sim.endurance;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.sim.oracle.Violation;
import java.util.ArrayList;
import java.util.List;

/** Judges R5 for one process: its log is truncated at the latest when a further snapshot ends. */
final class KeptLog {
  /** Small snapshots may be kept until so much has followed them. */
  private static final long SMALL = Conditions.BOUNDS.unsyncedBytes() / 2;

  private static final class Cut {
    final long begin;
    long bytesSince;
    long overdueAt = Long.MAX_VALUE;

    Cut(long begin) {
      this.begin = begin;
    }
  }

  private final List<Cut> cuts = new ArrayList<>();

  void told(ReplicaEvent delivery, long now) {
    if (delivery instanceof ReplicaEvent.Chosen it) {
      cuts.forEach(cut -> cut.bytesSince += it.entry().content().encodedSize());
      if (it.effect() == ReplicaEvent.Effect.TAKEN
          && it.entry().content() instanceof Content.Cut cut) {
        cuts.add(new Cut(cut.base().begin().value()));
      }
      for (Cut older : cuts.subList(0, Math.max(0, cuts.size() - 1))) {
        if (older.bytesSince >= SMALL) {
          older.overdueAt = Math.min(older.overdueAt, now);
        }
      }
    }
  }

  /**
   * @param begin the first position of the log now
   * @param time by which the disk has synced what was overdue
   */
  void requireBound(long begin, long time) {
    cuts.removeIf(cut -> cut.begin <= begin);
    if (!cuts.isEmpty() && cuts.get(0).overdueAt < time) {
      throw new Violation(
          "R5", "the log still begins at " + begin + ", after " + cuts.size() + " snapshots");
    }
  }
}
