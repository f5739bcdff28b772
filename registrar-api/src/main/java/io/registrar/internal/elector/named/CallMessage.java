package io.registrar.internal.elector.named;

import java.util.List;

/**
 * One message to a leader. It is sent once, so whatever answers it is final. A wire format: a later
 * release may add fields, which an earlier one ignores, but rename none.
 *
 * @param leader the id of the master for which it is meant
 * @param slot the id of a receipt that serves one call at a time
 * @param number rises with each {@code RUN} in the slot
 * @param request empty, except for {@code RUN}
 */
public record CallMessage(String leader, Verb verb, String slot, long number, Request request) {
  public enum Verb {
    /** Changes nothing; shows that the leader can be called. */
    PING,
    /** Makes a slot, under an id that never comes again. */
    OPEN,
    /** Performs the request, if the slot exists and has not seen this number. */
    RUN,
    /** Gives the result of the run with this number, or keeps it from ever taking effect. */
    SETTLE
  }

  /**
   * @param migration the number of the caller's latest
   * @param form of the result that the caller expects
   * @param seals of the caller's migrations, under each of their descriptions
   * @param needed the last of those that makes records which the input or the result can hold
   */
  public record Request(
      String name,
      String input,
      String principal,
      int migration,
      int form,
      List<String> seals,
      int needed) {
    static final Request NONE = new Request("", "", "master", 0, 0, List.of(), 0);
  }

  /**
   * @param text the result as JSON, the id of a new slot, or a reason
   * @param version a durable one at which the answer holds; 0 if it rests on none
   */
  public record Reply(Status status, String text, long version) {
    /** A status that this release cannot read says nothing about the call. */
    public Reply {
      if (status == null || text == null) {
        status = Status.IN_DOUBT;
        text = "the leader's answer is malformed";
        version = 0;
      }
    }

    public static Reply of(Status status, String text) {
      return new Reply(status, text, 0);
    }
  }

  public enum Status {
    APPLIED,
    UNCHANGED,
    /** The text is the cause, a colon and the reason. */
    REFUSED,
    THREW,
    /** Not done, because this leader's program cannot do it. */
    DECLINED,
    /** Not done, now or later; another attempt may succeed. */
    NOT_DONE,
    /** The slot is gone, so nothing runs in it, and nothing is known of its past. */
    NO_SLOT,
    IN_DOUBT
  }
}
