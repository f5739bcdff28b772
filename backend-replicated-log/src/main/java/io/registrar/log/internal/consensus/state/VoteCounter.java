package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the votes of one question that was put to the voters of one position.
 *
 * <ol>
 *   <li>A vote counts only under the incarnation that the membership of the position names: not
 *       that of a stranger, of a removed member, or of a lost disk, however late it comes.
 *   <li>A member counts once.
 *   <li>A vote does not count while anybody is known to have seen more of that incarnation than it
 *       has shown: it comes from a set-back disk, or from a copy. Whoever asks again gets a fresh
 *       one.
 * </ol>
 */
public final class VoteCounter {
  private final Membership membership;
  private final ObservedProgress observations;
  private final SortedMap<Member, DurableProgress> votes = new TreeMap<>();

  public VoteCounter(Membership membership, ObservedProgress observations) {
    this.membership = membership;
    this.observations = observations;
  }

  /** Counts a vote; whether it counts is only known when the tally is taken. */
  public void count(Envelope vote) {
    if (membership.names(vote.from())) {
      votes.put(vote.from(), vote.progress());
    }
  }

  /** The same process has gone on since it voted: later news of it is no sign of a loss. */
  public void refresh(Envelope later) {
    DurableProgress shown = votes.get(later.from());
    if (shown != null && shown.start().equals(later.progress().start())) {
      votes.put(later.from(), shown.merge(later.progress()));
    }
  }

  public boolean counts(Member member) {
    DurableProgress shown = votes.get(member);
    return shown != null && observations.trust(member, shown);
  }

  public boolean complete() {
    return votes.keySet().stream().filter(this::counts).count() >= membership.quorum();
  }

  /** The voters whose vote is not there, or does not count. */
  public List<Member> missing() {
    return membership.members().stream().filter(member -> !counts(member)).toList();
  }
}
