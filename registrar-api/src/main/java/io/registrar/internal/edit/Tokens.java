package io.registrar.internal.edit;

import io.registrar.Refusal;

/**
 * The fencing tokens that one commit has given out so far. A token is the registry's position
 * before that commit, followed by 16 bits that count within it. Every later commit begins at a
 * higher position, so no record needs to remember the last token.
 *
 * @param position the version that the commit builds on, plus the header's offset for tokens
 */
public record Tokens(long position, int taken) {
  /** For an edit that no embedder's operation sees. */
  public static final Tokens NONE = new Tokens(0, 0);

  private static final int BITS = 16;

  /** An operation begins in a commit that has used less than half of its tokens. */
  private static final int MOST_IN_OPERATION = 1 << (BITS - 1);

  /** Those of the next commit, which has the next version. */
  public Tokens following() {
    return new Tokens(position + 1, 0);
  }

  /** Whether another operation may begin in this commit. */
  public boolean hasRoom() {
    return taken < MOST_IN_OPERATION;
  }

  /**
   * @param first as it was when the operation began
   */
  Tokens andOneMore(Tokens first) throws Refusal {
    if (taken - first.taken >= MOST_IN_OPERATION) {
      throw new Refusal(
          Refusal.Cause.LIMIT,
          "one operation may take " + MOST_IN_OPERATION + " fencing tokens; split it");
    }
    if (position > Long.MAX_VALUE >> BITS) {
      throw new Refusal(
          Refusal.Cause.LIMIT,
          "the registry's version is too high for a fencing token: " + position);
    }
    return new Tokens(position, taken + 1);
  }

  long last() {
    return (position << BITS) + taken;
  }
}
