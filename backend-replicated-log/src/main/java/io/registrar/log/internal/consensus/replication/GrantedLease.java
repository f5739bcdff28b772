package io.registrar.log.internal.consensus.replication;

import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Timing;
import java.util.Optional;

/**
 * The leader lease that this member has granted (Gray and Cheriton, Leases, SOSP '89). It is used
 * only for elections; no result reported to a caller depends on it.
 *
 * <ol>
 *   <li>While a lease runs, this member supports no other candidate.
 *   <li>A resignation releases only grants made before it was sent, however late it arrives.
 *   <li>After a start, campaigns wait for a full lease, since an earlier grant may still run. The
 *       same holds for an incarnation that replaces another.
 *   <li>The lease ends when its holder's process is known for certain to have exited.
 *   <li>A member with a new id inherits no grant. It supports the current coordinator immediately,
 *       so that growth does not change the leader. It supports others only later, since an existing
 *       lease may rest on a quorum that did not include it.
 * </ol>
 */
public final class GrantedLease {
  private final Timing timing;

  /** Who was granted the lease last, even if it has ended; empty at first and after a block. */
  private Optional<Member> holder = Optional.empty();

  /**
   * The newest heartbeat that has won a grant since the lease last went to a new holder; empty if
   * none has (rule 2).
   */
  private Optional<Message.Heartbeat> answered = Optional.empty();

  /** The tick at which the holder's latest unbroken run of grants began. */
  private long since;

  /**
   * The tick before which nobody but the holder is supported (rules 1 and 3); 0 at first, and after
   * the holder has resigned or exited (rules 2 and 4).
   */
  private long until;

  GrantedLease(Timing timing) {
    this.timing = timing;
  }

  public boolean isFreeFor(Member candidate, long now) {
    return now >= until || isHeldBy(candidate);
  }

  /** Whether another member than this one has held the lease without a break since that time. */
  public boolean isHeldByAnotherSince(Member self, long time, long now) {
    return holder.isPresent() && !isFreeFor(self, now) && since <= time;
  }

  public void grant(Member member, long now) {
    if (!isHeldBy(member) || now >= until) {
      since = now;
    }
    if (!isHeldBy(member)) {
      answered = Optional.empty();
    }
    holder = Optional.of(member);
    until = now + timing.lease() + timing.grace();
  }

  /** Refuses all candidates for as long as a forgotten lease might run. */
  public void block(long now) {
    holder = Optional.empty();
    until = now + timing.lease() + timing.grace();
  }

  /** Records the heartbeat for which the lease was granted. */
  void answered(Message.Heartbeat heartbeat) {
    boolean older =
        answered.filter(last -> isSince(last, heartbeat.ballot(), heartbeat.round())).isPresent();
    if (!older) {
      answered = Optional.of(heartbeat);
    }
  }

  /** The latest holder, even if the lease has expired. */
  public Optional<Member> holder() {
    return holder;
  }

  /** Voids the lease if the exited member holds it. */
  public void ended(Member member) {
    if (isHeldBy(member)) {
      until = 0;
    }
  }

  void release(Member member, Message.Resigned resigned) {
    boolean grantedSince =
        answered.filter(last -> isSince(last, resigned.ballot(), resigned.round())).isPresent();
    if (isHeldBy(member) && !grantedSince) {
      until = 0;
    }
  }

  /** A member's ballots grow from one start to the next, and its rounds within a start. */
  private static boolean isSince(Message.Heartbeat last, Ballot ballot, long round) {
    return last.ballot().beats(ballot) || last.ballot().equals(ballot) && last.round() > round;
  }

  private boolean isHeldBy(Member member) {
    return holder.filter(member::equals).isPresent();
  }
}
