package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.state.ObservedProgress;
import io.registrar.log.internal.consensus.state.VoteCounter;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Tracks the replies to the heartbeats of a coordinator (Paxos leader).
 *
 * <ol>
 *   <li>A round is confirmed when a quorum has answered it or a later one. At the first of those
 *       replies, no higher ballot had got anything chosen at the coordinator's position.
 *   <li>The lease runs from the send time of the latest round that a quorum has granted.
 *   <li>Replies count as in {@link VoteCounter}: only from the named incarnation (disk identity),
 *       and not if it shows less progress than was observed.
 * </ol>
 */
final class HeartbeatTracker {
  /** Less than every round. */
  private static final long NO_QUORUM = -1;

  /** Each further round frees the oldest. */
  private static final int MAX_ROUNDS = 512;

  private record Ack(DurableProgress progress, long round, long granted) {}

  private final Membership membership;
  private final ObservedProgress observations;

  /**
   * By voter, the progress that it has shown (rule 3), and the highest rounds that it has answered
   * and granted; the latter is 0 if it has granted none.
   */
  private final SortedMap<Member, Ack> acks = new TreeMap<>();

  /** By round, the tick at which it was sent (rule 2). Only the latest rounds are kept. */
  private final TreeMap<Long, Long> sent = new TreeMap<>();

  /** The latest round that was sent; 0 if none. */
  private long round;

  /**
   * The grants of this round and earlier ones were given back, and do not count; 0 if none were.
   */
  private long discardedThrough;

  HeartbeatTracker(Membership membership, ObservedProgress observations) {
    this.membership = membership;
    this.observations = observations;
  }

  /** Records a sent round. Round numbers are unique within a ballot. */
  void sent(long newRound, long now) {
    round = newRound;
    sent.put(round, now);
    if (sent.size() > MAX_ROUNDS) {
      sent.pollFirstEntry();
    }
  }

  long round() {
    return round;
  }

  /** The send time of a round; empty if it is too old to be tracked. */
  Optional<Long> sentAt(long sentRound) {
    return Optional.ofNullable(sent.get(sentRound));
  }

  void count(Message.Following m, Envelope e) {
    if (!membership.names(e.from()) || !sent.containsKey(m.round())) {
      return;
    }
    Ack before = acks.getOrDefault(e.from(), new Ack(e.progress(), 0, 0));
    boolean grants = m.lease() == Message.Following.Lease.GRANTED;
    acks.put(
        e.from(),
        new Ack(
            e.progress(),
            Math.max(before.round, m.round()),
            grants ? Math.max(before.granted, m.round()) : before.granted));
  }

  void refresh(Envelope later) {
    Ack shown = acks.get(later.from());
    if (shown != null && shown.progress.start().equals(later.progress().start())) {
      DurableProgress progress = shown.progress.merge(later.progress());
      acks.put(later.from(), new Ack(progress, shown.round, shown.granted));
    }
  }

  /** The latest round that a member has answered; 0 if none. */
  long lastAckedRound(Member member) {
    Ack ack = acks.get(member);
    return ack == null ? 0 : ack.round;
  }

  boolean isConfirmed(long asked) {
    return reachedByQuorum(Ack::round) >= asked;
  }

  /** The send time of the latest confirmed round; empty if none is tracked. */
  Optional<Long> confirmedAt() {
    long confirmed = reachedByQuorum(Ack::round);
    return confirmed == NO_QUORUM ? Optional.empty() : sentAt(confirmed);
  }

  /** Discards all lease grants up to the current round. */
  void discardGrants() {
    discardedThrough = round;
  }

  /** Until when the lease is granted by a quorum; 0 if it is not. */
  long leaseUntil(int lease) {
    long latest = reachedByQuorum(Ack::granted);
    Long sentAt = sent.get(latest);
    return sentAt == null || latest <= discardedThrough ? 0 : sentAt + lease;
  }

  /** The highest number that a quorum of trusted answers has reached, or {@link #NO_QUORUM}. */
  private long reachedByQuorum(ToLongFunction<Ack> number) {
    long[] reached = new long[acks.size()];
    int trusted = 0;
    for (Map.Entry<Member, Ack> ack : acks.entrySet()) {
      if (observations.trust(ack.getKey(), ack.getValue().progress)) {
        reached[trusted++] = number.applyAsLong(ack.getValue());
      }
    }
    Arrays.sort(reached, 0, trusted);
    return trusted < membership.quorum() ? NO_QUORUM : reached[trusted - membership.quorum()];
  }
}
