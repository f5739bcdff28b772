package io.registrar.log.sim;

/**
 * The fault injected into one message, if any.
 *
 * @param detail how many milliseconds later it arrives ({@code LATE}), or its second copy does
 *     ({@code TWICE}); the set of links that are cut as it leaves ({@code CUT}); when and for how
 *     long ({@code RIVAL}); how many questions it lets pass ({@code STALE})
 */
record MessageFault(Kind kind, long detail) {
  static final MessageFault PLAIN = new MessageFault(Kind.PLAIN, 0);

  enum Kind {
    PLAIN,
    LOST,
    LATE,
    TWICE,
    /** The links fail at this very moment, for this message too, and heal soon after. */
    CUT,
    /**
     * Who receives it wants to coordinate soon after, and is heard by nobody for a while from then
     * on.
     */
    RIVAL,
    /** An answer that arrives behind a later question of the same kind. */
    STALE
  }

  @Override
  public String toString() {
    return kind + " " + detail;
  }
}
