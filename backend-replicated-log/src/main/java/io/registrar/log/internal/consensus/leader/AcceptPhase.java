package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.state.VoteCounter;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.Timing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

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
 * </ol>
 */
public final class AcceptPhase extends CoordinatorPhase {
  private enum Origin {
    /** Accepted under an earlier ballot: it may be chosen already. */
    ADOPTED,
    /** Created by this coordinator. */
    OWN
  }

  private record Flight(Entry entry, VoteCounter tally, Origin origin, long since) {}

  private final Coordinator coordinator;
  private final ReplicaContext context;
  private final ProposalQueue proposals;
  private final Ballot ballot;
  private final Membership membership;
  private final HeartbeatTracker followers;
  private final Map<Long, Long> rounds = new TreeMap<>();

  /** When each member was last known alive: the send time of the latest request it answered. */
  private final Map<Member, Long> answered = new TreeMap<>();

  private PendingProposal.Barrier barrier;
  private Position position;
  private Optional<Flight> flight = Optional.empty();
  private final long began;
  private Position announced = Position.ZERO;
  private long chosenAt;
  private long resendAt;
  private long heartbeatAt;

  AcceptPhase(
      Coordinator coordinator,
      Ballot ballot,
      PendingProposal.Barrier barrier,
      Optional<Vote> toFinish) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.proposals = coordinator.proposals;
    this.ballot = ballot;
    this.barrier = barrier;
    this.membership = context.log.membership();
    this.position = context.log.next();
    this.followers = new HeartbeatTracker(membership, context.observations);
    this.began = context.now();
    this.heartbeatAt = began;
    toFinish.ifPresent(vote -> launch(vote.entry(), Origin.ADOPTED));
  }

  @Override
  Optional<Ballot> ballot() {
    return Optional.of(ballot);
  }

  /** The latest round that a member has answered; 0 if none. */
  public long followed(Member member) {
    return followers.followed(member);
  }

  /** Whether a quorum of the given membership has responded recently. */
  public boolean reaches(Membership next) {
    return next.members().stream().filter(this::isThere).count() >= next.quorum();
  }

  /** Whether a majority of the other voters has answered lately. */
  public boolean hasQuorumWithout(Member one) {
    List<Member> others =
        membership.members().stream().filter(member -> !member.equals(one)).toList();
    return others.stream().filter(this::isThere).count() > others.size() / 2;
  }

  /**
   * Uses the request's send time, because a late reply may come from a member that has died since.
   */
  private boolean isThere(Member member) {
    return answered.getOrDefault(member, -1L) >= context.now() - context.timing().lease();
  }

  /** Whether live members may not have replied yet, since the first heartbeats can be lost. */
  boolean isNew() {
    Timing timing = context.timing();
    return context.now() - began < 2L * timing.heartbeat() + timing.retry();
  }

  /** Until when a quorum of these members has granted the lease; 0 if it has not. */
  long leaseUntil(int lease) {
    return followers.leaseUntil(lease);
  }

  void giveBackLease() {
    followers.giveBack();
  }

  /** The latest round that was sent. */
  public long round() {
    return followers.round();
  }

  @Override
  CoordinatorPhase progress() {
    if (!coordinator.isVoter()) {
      return coordinator.rest();
    }
    if (!context.log.next().equals(position)) {
      return new PreparePhase(coordinator, ballot, Message.Haste.AT_ONCE, barrier);
    }
    boolean chosen = flight.filter(open -> open.tally().complete()).isPresent();
    if (chosen) {
      choose(flight.orElseThrow());
      if (!context.log.membership().equals(membership)) {
        heartbeat();
        return coordinator.isVoter()
            ? new PreparePhase(coordinator, ballot, Message.Haste.AT_ONCE, barrier)
            : coordinator.rest();
      }
    }
    if (flight.isEmpty()) {
      proposeNext();
    }
    keepUp();
    confirm();
    if (proposals.campaign().isPresent()) {
      coordinator.lease().granted(ballot, followers.leaseUntil(context.timing().lease()));
    }
    return this;
  }

  private void choose(Flight open) {
    flight = Optional.empty();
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
    proposals.inFlightAt(position).ifPresent(entry -> launch(entry, Origin.OWN));
    Optional<PendingProposal> proposal = proposals.next();
    while (flight.isEmpty() && proposal.isPresent()) {
      PendingProposal.Decision decide = proposal.get().decide(context.log, position, barrier);
      if (decide instanceof PendingProposal.Decision.Propose propose) {
        Entry entry = new Entry(context.newTag(), propose.content());
        proposal.get().markInFlight(position, entry);
        launch(entry, Origin.OWN);
      } else if (decide instanceof PendingProposal.Decision.Refuse refuse) {
        proposals.drop(proposal.get());
        proposal.get().refuse(refuse.reason(), context);
        proposal = proposals.next();
      } else if (decide instanceof PendingProposal.Decision.Later) {
        proposal = Optional.empty();
      } else {
        launch(new Entry(context.newTag(), new Content.NoOp()), Origin.OWN);
      }
    }
    if (flight.isEmpty() && proposals.toResolve().isPresent()) {
      launch(new Entry(context.newTag(), new Content.NoOp()), Origin.OWN);
    }
  }

  private void launch(Entry entry, Origin origin) {
    VoteCounter tally = new VoteCounter(membership, context.observations);
    flight = Optional.of(new Flight(entry, tally, origin, context.now()));
    sendAccepts();
  }

  private void sendAccepts() {
    flight.ifPresent(
        open -> {
          Message accept = new Message.Accept(ballot, position, open.entry(), context.log.tag());
          open.tally().missing().forEach(member -> context.send(member, accept));
          announced = context.log.chosen();
        });
    resendAt = context.now() + context.timing().retry();
  }

  /**
   * Resends unanswered accepts and sends heartbeats. A commit notice waits for the next proposal or
   * tick, which saves a single caller an extra round.
   */
  private void keepUp() {
    if (flight.isPresent() && context.now() >= resendAt) {
      sendAccepts();
    }
    if ((isUntold() && context.now() > chosenAt) || context.now() >= heartbeatAt) {
      heartbeat();
    }
  }

  private boolean isUntold() {
    return context.log.chosen().isAfter(announced);
  }

  /** Sends a pending commit notice now, so that a read need not wait for it. */
  public void announce() {
    if (isUntold()) {
      heartbeat();
    }
  }

  /** Starts a heartbeat round to all peers. */
  public void heartbeat() {
    long round = coordinator.newRound();
    followers.sent(round, context.now());
    announced = context.log.chosen();
    heartbeatAt = context.now() + context.timing().heartbeat();
    boolean stands = proposals.campaign().isPresent();
    Message.Heartbeat.Lease lease =
        stands ? Message.Heartbeat.Lease.ASKED : Message.Heartbeat.Lease.NOT_ASKED;
    Message heartbeat =
        new Message.Heartbeat(ballot, round, context.log.chosen(), context.log.tag(), lease);
    SortedSet<MemberId> all = new TreeSet<>(context.peers());
    all.addAll(membership.voters().keySet());
    all.add(context.config.self());
    all.forEach(member -> context.send(member, heartbeat));
  }

  /** Answers each session confirmation once a quorum has acknowledged a heartbeat sent after it. */
  private void confirm() {
    if (flight.filter(AcceptPhase::mayFence).isPresent()) {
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
  private static boolean mayFence(Flight open) {
    return open.origin() == Origin.ADOPTED || open.entry().content() instanceof Content.BeginEpoch;
  }

  private void answer(Input.Confirm confirm) {
    proposals.drop(confirm);
    rounds.remove(confirm.request().number());
    if (context.log.rules().epoch() == confirm.epoch()) {
      context.deliveries.addAtOnce(new Delivery.Confirmed(confirm.request(), confirm.epoch()));
    } else {
      context.refuse(confirm.request(), RequestResult.Reason.FENCED);
    }
  }

  @Override
  void onAccepted(Message.Accepted m, Envelope e) {
    if (m.ballot().equals(ballot) && m.position().equals(position)) {
      flight.ifPresent(open -> answered.merge(e.from(), open.since(), Math::max));
      flight.ifPresent(open -> open.tally().count(e));
    }
  }

  @Override
  void onFollowing(Message.Following m, Envelope e) {
    if (m.ballot().equals(ballot)) {
      followers.sentAt(m.round()).ifPresent(at -> answered.merge(e.from(), at, Math::max));
      followers.count(m, e);
    }
  }

  @Override
  void heard(Envelope e) {
    followers.refresh(e);
    flight.ifPresent(open -> open.tally().refresh(e));
  }
}
