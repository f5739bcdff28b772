package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.state.ObservedProgress;
import io.registrar.log.internal.consensus.state.VoteCounter;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks the replies to a coordinator's heartbeats.
 *
 * <ol>
 *   <li>A round is confirmed when a quorum has answered it or a later one. At the first of those
 *       replies, no higher ballot had got anything chosen at the coordinator's position.
 *   <li>The lease runs from the send time of the latest round that a quorum has granted.
 *   <li>Replies count as in {@link VoteCounter}: only from the named incarnation, and not if it
 *       shows less progress than was observed.
 * </ol>
 */
final class HeartbeatTracker {
  private static final int MOST_ROUNDS = 512;

  private record Follow(DurableProgress progress, long round, long granted) {}

  private final Membership membership;
  private final ObservedProgress observations;
  private final SortedMap<Member, Follow> follows = new TreeMap<>();
  private final TreeMap<Long, Long> sent = new TreeMap<>();
  private long round;
  private long givenBack;

  HeartbeatTracker(Membership membership, ObservedProgress observations) {
    this.membership = membership;
    this.observations = observations;
  }

  /** A round is sent; rounds of one ballot never have the same number. */
  void sent(long newRound, long now) {
    round = newRound;
    sent.put(round, now);
    if (sent.size() > MOST_ROUNDS) {
      sent.pollFirstEntry();
    }
  }

  long round() {
    return round;
  }

  /** When a round was sent, if that is not long ago. */
  Optional<Long> sentAt(long sentRound) {
    return Optional.ofNullable(sent.get(sentRound));
  }

  void count(Message.Following m, Envelope e) {
    if (!membership.names(e.from()) || !sent.containsKey(m.round())) {
      return;
    }
    Follow before = follows.getOrDefault(e.from(), new Follow(e.progress(), 0, 0));
    boolean grants = m.lease() == Message.Following.Lease.GRANTED;
    follows.put(
        e.from(),
        new Follow(
            e.progress(),
            Math.max(before.round, m.round()),
            grants ? Math.max(before.granted, m.round()) : before.granted));
  }

  void refresh(Envelope later) {
    Follow shown = follows.get(later.from());
    if (shown != null && shown.progress.start().equals(later.progress().start())) {
      DurableProgress progress = shown.progress.merge(later.progress());
      follows.put(later.from(), new Follow(progress, shown.round, shown.granted));
    }
  }

  /** The latest round that a member has answered; 0 if none. */
  long followed(Member member) {
    Follow follow = follows.get(member);
    return follow == null ? 0 : follow.round;
  }

  boolean isConfirmed(long asked) {
    return trusted().stream().filter(follow -> follow.round >= asked).count()
        >= membership.quorum();
  }

  /** Discards all lease grants up to the current round. */
  void giveBack() {
    givenBack = round;
  }

  /** Until when the lease is granted by a quorum; 0 if it is not. */
  long leaseUntil(int lease) {
    long[] granted = trusted().stream().mapToLong(Follow::granted).sorted().toArray();
    if (granted.length < membership.quorum()) {
      return 0;
    }
    long latest = granted[granted.length - membership.quorum()];
    Long sentAt = sent.get(latest);
    return sentAt == null || latest <= givenBack ? 0 : sentAt + lease;
  }

  private List<Follow> trusted() {
    List<Follow> trusted = new ArrayList<>();
    follows.forEach(
        (member, follow) -> {
          if (observations.trust(member, follow.progress)) {
            trusted.add(follow);
          }
        });
    return trusted;
  }
}
