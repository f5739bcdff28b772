package io.registrar.internal.registrar.expiry;

import io.registrar.internal.registrar.time.Cutoff;
import java.time.Duration;

/**
 * Records of one kind that are past their retention by at least one clock, and still there.
 *
 * @param longest by how much the oldest of them is past its retention
 */
public record Overdue(String kind, Why why, long records, Duration longest) {
  /**
   * Why the records are still there. The texts quote no record, so they may be shown to a reader
   * who is not allowed to see the records.
   */
  public enum Why {
    NO_SECOND_CLOCK(
        "there is no second clock, so downtime with a reboot or a step of the clock does not"
            + " count; wait, or confirm the time"),
    CLOCK_UNREAD(
        "the storage's clock cannot be read, and timers do not trust the leader's alone; check the"
            + " storage, or confirm the time"),
    CLOCKS_DISAGREE("the leader's clock and the second one disagree; correct the wrong one"),
    STAMPS_IN_DOUBT("a clock that stamped records may have been behind, so they get more time"),
    GRACE("their type has a grace after each takeover, and after each stall of the leader"),
    REMOVAL_FAILS("their type's operation or their removal fails; the leader's log says why"),
    STAMP_UNREADABLE("their stamp cannot be read; the leader's log says why"),
    BACKLOG("the leader has not got to them yet");

    private final String words;

    Why(String words) {
      this.words = words;
    }

    /**
     * {@code UNCORRECTED_LAG} counts as a disagreement of the clocks: that bound delays expiry by
     * only 3 s, too little to make a record overdue by itself.
     */
    static Why of(Cutoff.Bound bound) {
      return switch (bound) {
        case WALL_CLOCK, REFERENCE_CLOCK, UNCORRECTED_LAG -> CLOCKS_DISAGREE;
        case MEASURED_TIME -> NO_SECOND_CLOCK;
        case UNREAD_CLOCK -> CLOCK_UNREAD;
        case KNOWN_LAG, DOUBTED_STAMPS -> STAMPS_IN_DOUBT;
      };
    }

    public String words() {
      return words;
    }
  }

  Overdue and(Overdue more) {
    Duration longer = longest.compareTo(more.longest) >= 0 ? longest : more.longest;
    return new Overdue(kind, why, records + more.records, longer);
  }
}
