package io.registrar.spi;

import java.util.function.BooleanSupplier;

/**
 * [Internal] What the candidates of an election tell each other about the next lead. It may be late
 * or lost, and safety does not depend on it. No method blocks.
 *
 * @hidden
 */
public interface Succession {
  /** Whether the last leader gave its lease up on purpose, and so will not try to regain it. */
  boolean leaderResigned();

  /**
   * Tells the others, from now on, whether this process's master is out of order or never leads.
   */
  void refuseWhile(BooleanSupplier refuses);

  /** Lets the election end this process's term when another master would lead better. */
  default void handOverWith(HandOver endTerm) {}

  /** The same, for a member whose directory is no longer at its path. */
  default void leaveLeadWith(HandOver endTerm) {}

  /** Ends this process's term. */
  @FunctionalInterface
  interface HandOver {
    /** Runs {@code first} and ends the term; does neither if no term is under way. */
    void ifLeading(Runnable first);
  }

  /** Whether the master of this member has said that it would not lead. */
  boolean wouldRefuse(int member);

  /** The id of this process's member. */
  int member();

  /** A voter whose health is unknown counts as keeping up. */
  static boolean votesAndKeepsUp(MembershipAdmin.MemberReport member) {
    return member.role() != MembershipAdmin.Role.LEARNER
        && member.health().filter(it -> it.state() != MembershipAdmin.State.HEALTHY).isEmpty();
  }
}
