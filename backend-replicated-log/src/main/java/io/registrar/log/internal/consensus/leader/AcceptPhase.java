package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.state.VoteCounter;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.Timing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Paxos phase 2 for successive positions, under a quorum's promises for all later positions of this
 * membership (Paxos Made Simple, section 3).
 *
 * <ol>
 *   <li>One entry is in flight; the next position is proposed once it is chosen. A ballot proposes
 *       each position once, and never repeats phase 1 for it.
 *   <li>An entry adopted from the quorum is proposed first. No session is confirmed while an entry
 *       that could end it is in flight, since that entry may already be chosen.
 *   <li>An entry is announced as chosen only after a quorum of the position's voters has accepted
 *       it under this ballot.
 *   <li>After a membership is chosen, nothing is proposed until phase 1 has run among the new
 *       voters.
 *   <li>Accepts and heartbeats do not wait for this replica's disk. Its own vote does, like any
 *       other, so the first quorum of durable votes chooses the entry.
 * </ol>
 */
public final class AcceptPhase extends CoordinatorPhase {
  private enum Origin {
    /** Accepted under an earlier ballot: it may be chosen already. */
    ADOPTED,
    /** Created by this coordinator. */
    OWN
  }

  private record InFlight(
      Entry entry, VoteCounter votes, Origin origin, long since, Retransmission copies) {}

  private final Coordinator coordinator;
  private final ReplicaContext context;
  private final ProposalQueue proposals;
  private final Ballot ballot;
  private final Membership membership;
  private final Heartbeats heartbeats;
  private final HeartbeatTracker followers;

  /**
   * By the request number of a confirmation, the heartbeat round that a quorum must reach before
   * the request is answered.
   */
  private final Map<Long, Long> rounds = new TreeMap<>();

  /**
   * By member, the tick at which it was last known alive: the send time of the latest request it
   * answered.
   */
  private final Map<Member, Long> answered = new TreeMap<>();

  /** Whether an entry of this ballot has been chosen, which a change of members waits for. */
  private PendingProposal.Barrier barrier;

  /**
   * The position that is in flight, or is proposed next. If the log passes it by other means, phase
   * 1 runs again.
   */
  private Position position;

  /** The entry proposed at {@link #position} until it is learned; empty if none (rule 1). */
  private Optional<InFlight> inFlight = Optional.empty();

  private final long began;

  /** The last chosen position that an accept or heartbeat of this phase has told of (rule 3). */
  private Position announced = Position.ZERO;

  /** The tick at which this phase last got an entry chosen. Its notice waits a tick at most. */
  private long chosenAt;

  /** The tick at which the voters that have not accepted the entry in flight are reminded. */
  private long resendAt;

  AcceptPhase(
      Coordinator coordinator,
      Ballot ballot,
      PendingProposal.Barrier barrier,
      Optional<Vote> adopted) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.proposals = coordinator.proposals;
    this.ballot = ballot;
    this.barrier = barrier;
    this.membership = context.log.membership();
    this.position = context.log.next();
    this.heartbeats = coordinator.heartbeats(ballot);
    this.followers = heartbeats.followers;
    this.began = context.now();
    heartbeats.makeDue();
    adopted.ifPresent(vote -> startAccept(vote.entry(), Origin.ADOPTED));
  }

  @Override
  Optional<Ballot> ballot() {
    return Optional.of(ballot);
  }

  /** The latest round that a member has answered; 0 if none. */
  public long lastAckedRound(Member member) {
    return followers.lastAckedRound(member);
  }

  /** Whether a quorum of the given membership has responded recently. */
  public boolean hasLiveQuorum(Membership next) {
    return next.members().stream().filter(this::isAlive).count() >= next.quorum();
  }

  /** Whether the other voters that have answered recently are a quorum by themselves. */
  public boolean hasQuorumWithout(Member one) {
    List<Member> others =
        membership.members().stream().filter(member -> !member.equals(one)).toList();
    return others.stream().filter(this::isAlive).count() >= membership.quorum();
  }

  /**
   * Uses the request's send time, because a late reply may come from a member that has died since.
   */
  private boolean isAlive(Member member) {
    return answered.getOrDefault(member, -1L) >= context.now() - context.timing().lease();
  }

  /** Whether live members may not have replied yet, since the first heartbeats can be lost. */
  boolean isNew() {
    Timing timing = context.timing();
    return context.now() - began < 2L * timing.heartbeat() + timing.retry();
  }

  /** Until when a quorum of these members has granted the lease; 0 if it has not. */
  long leaseUntil() {
    return heartbeats.leaseUntil();
  }

  /** The latest round that was sent. */
  public long round() {
    return followers.round();
  }

  @Override
  CoordinatorPhase progress() {
    if (!coordinator.isVoter()) {
      return coordinator.backOff();
    }
    if (!context.log.next().equals(position)) {
      return new PreparePhase(coordinator, ballot, Message.Takeover.AT_ONCE, barrier);
    }
    boolean chosen = inFlight.filter(open -> open.votes().complete()).isPresent();
    if (chosen) {
      choose(inFlight.orElseThrow());
      if (!context.log.membership().equals(membership)) {
        heartbeat();
        return coordinator.isVoter()
            ? new PreparePhase(coordinator, ballot, Message.Takeover.AT_ONCE, barrier)
            : coordinator.backOff();
      }
    }
    if (inFlight.isEmpty() && !context.journal.isBacklogFull()) {
      proposeNext();
    }
    retryAndHeartbeat();
    confirm();
    if (proposals.campaign().isPresent()) {
      coordinator.lease().granted(ballot, leaseUntil());
    }
    return this;
  }

  private void choose(InFlight open) {
    inFlight = Optional.empty();
    barrier = PendingProposal.Barrier.PASSED;
    context.log.learn(open.entry());
    position = context.log.next();
    chosenAt = context.now();
    coordinator.observe();
  }

  /**
   * Proposes this replica's in-flight entry of an earlier ballot, or else the next eligible one.
   */
  private void proposeNext() {
    proposals.inFlightAt(position).ifPresent(entry -> startAccept(entry, Origin.OWN));
    Optional<PendingProposal> proposal = proposals.next();
    while (inFlight.isEmpty() && proposal.isPresent()) {
      PendingProposal.Decision decision = proposal.get().decide(context.log, position, barrier);
      if (decision instanceof PendingProposal.Decision.Propose propose) {
        Entry entry = new Entry(context.newTag(), propose.content());
        proposal.get().markInFlight(position, entry);
        startAccept(entry, Origin.OWN);
      } else if (decision instanceof PendingProposal.Decision.Refuse refuse) {
        proposals.drop(proposal.get());
        proposal.get().refuse(refuse.reason(), context);
        proposal = proposals.next();
      } else if (decision instanceof PendingProposal.Decision.Later) {
        proposal = Optional.empty();
      } else {
        startAccept(new Entry(context.newTag(), new Content.NoOp()), Origin.OWN);
      }
    }
    if (inFlight.isEmpty() && (proposals.toResolve().isPresent() || hasStrayVote())) {
      startAccept(new Entry(context.newTag(), new Content.NoOp()), Origin.OWN);
    }
  }

  /**
   * Whether a voter holds an entry of an earlier ballot at this position. Its reads wait until the
   * position is decided, and they leave that to a lease's holder.
   */
  private boolean hasStrayVote() {
    return proposals.campaign().isPresent()
        && membership.members().stream()
            .anyMatch(voter -> context.observations.of(voter).end().equals(position));
  }

  private void startAccept(Entry entry, Origin origin) {
    VoteCounter votes = new VoteCounter(membership, context.observations);
    Message.Accept accept = new Message.Accept(ballot, position, entry, context.log.tag());
    Retransmission copies = new Retransmission(context, accept);
    inFlight = Optional.of(new InFlight(entry, votes, origin, context.now(), copies));
    for (Member member : membership.members()) {
      if (!coordinator.catchUpSender.isFarBehind(member.id())) { // it needs its link to catch up
        context.sendAhead(member.id(), accept);
      }
    }
    announced = context.log.chosen();
    resendAt = context.now() + context.timing().retry();
  }

  /**
   * Resends unanswered accepts and sends heartbeats. A commit notice waits for the next proposal or
   * tick, which saves a single caller an extra round.
   */
  private void retryAndHeartbeat() {
    if (inFlight.isPresent() && context.now() >= resendAt) {
      inFlight.get().votes().missing().forEach(inFlight.get().copies()::remind);
      resendAt = context.now() + context.timing().retry();
    }
    if ((hasPendingCommitNotice() && context.now() > chosenAt) || heartbeats.isDue()) {
      heartbeat();
    }
  }

  private boolean hasPendingCommitNotice() {
    return context.log.chosen().isAfter(announced);
  }

  /** Sends a pending commit notice now, so that a read need not wait for it. */
  public void announce() {
    if (hasPendingCommitNotice()) {
      heartbeat();
    }
  }

  /** Starts a heartbeat round to all peers. */
  public void heartbeat() {
    announced = context.log.chosen();
    heartbeats.send();
  }

  /** Answers each session confirmation once a quorum has acknowledged a heartbeat sent after it. */
  private void confirm() {
    if (inFlight.filter(AcceptPhase::mayFence).isPresent()) {
      return;
    }
    if (rounds.isEmpty() && proposals.confirmations().isEmpty()) {
      return;
    }
    rounds
        .keySet()
        .retainAll(proposals.confirmations().stream().map(it -> it.request().number()).toList());
    boolean fresh =
        proposals.confirmations().stream()
            .anyMatch(confirm -> !rounds.containsKey(confirm.request().number()));
    if (fresh) {
      heartbeat();
    }
    for (Input.Confirm confirm : proposals.confirmations()) {
      long round = rounds.computeIfAbsent(confirm.request().number(), asked -> followers.round());
      if (followers.isConfirmed(round)) {
        answer(confirm);
      }
    }
  }

  /** An entry in flight may be chosen already, and may end the session that asks. */
  private static boolean mayFence(InFlight open) {
    return open.origin() == Origin.ADOPTED || open.entry().content() instanceof Content.BeginEpoch;
  }

  private void answer(Input.Confirm confirm) {
    proposals.drop(confirm);
    rounds.remove(confirm.request().number());
    if (context.log.rules().epoch() == confirm.epoch()) {
      context.deliveries.addAtOnce(new ReplicaEvent.Confirmed(confirm.request(), confirm.epoch()));
    } else {
      context.refuse(confirm.request(), RequestResult.Reason.FENCED);
    }
  }

  @Override
  void onAccepted(Message.Accepted m, Envelope e) {
    if (m.ballot().equals(ballot) && m.position().equals(position)) {
      inFlight.ifPresent(open -> answered.merge(e.from(), open.since(), Math::max));
      inFlight.ifPresent(open -> open.votes().count(e));
    }
  }

  /** Takes an answer that may show the entry in flight to be lost. */
  public void onEndIs(Message.EndIs m, Envelope e) {
    inFlight
        .filter(open -> !open.votes().counts(e.from()))
        .ifPresent(open -> open.copies().onEndIs(m, e.from()));
  }

  @Override
  void onFollowing(Message.Following m, Envelope e) {
    if (m.ballot().equals(ballot)) {
      followers.sentAt(m.round()).ifPresent(at -> answered.merge(e.from(), at, Math::max));
      followers.count(m, e);
    }
  }

  @Override
  void onMessage(Envelope e) {
    followers.refresh(e);
    inFlight.ifPresent(open -> open.votes().refresh(e));
  }
}
