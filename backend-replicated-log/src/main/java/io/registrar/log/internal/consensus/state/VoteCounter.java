package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the replies of one position's voters to one request.
 *
 * <ol>
 *   <li>A vote counts only from an incarnation (disk identity) in the position's membership: never
 *       from a non-member, a removed member or a replaced disk, however late it arrives.
 *   <li>Each member counts once.
 *   <li>A vote does not count while its sender shows less progress than has been observed of it,
 *       which indicates a rolled-back or copied disk. Repeating the request yields a fresh vote.
 * </ol>
 */
public final class VoteCounter {
  private final Membership membership;
  private final ObservedProgress observations;

  /** By voter, the progress that it has shown with its vote or since (rules 2 and 3). */
  private final SortedMap<Member, DurableProgress> votes = new TreeMap<>();

  public VoteCounter(Membership membership, ObservedProgress observations) {
    this.membership = membership;
    this.observations = observations;
  }

  /** Records a vote. Rule 3 is applied later, whenever the votes are tallied. */
  public void count(Envelope vote) {
    if (membership.names(vote.from())) {
      votes.put(vote.from(), vote.progress());
    }
  }

  /**
   * Updates a voter's progress, so that advancing after its vote is not mistaken for a rollback.
   */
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

  /** The voters whose vote is missing or does not count. */
  public List<Member> missing() {
    return membership.members().stream().filter(member -> !counts(member)).toList();
  }
}
