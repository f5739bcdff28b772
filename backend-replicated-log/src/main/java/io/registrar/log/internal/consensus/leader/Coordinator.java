package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.replication.Acceptor;
import io.registrar.log.internal.consensus.replication.CatchUpSender;
import io.registrar.log.internal.consensus.replication.Learner;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.Timing;
import java.util.Optional;

/**
 * The Paxos proposer, or leader, which Apache Mesos calls the coordinator. When local requests are
 * waiting, it takes over from the current coordinator, learns what may have been chosen, and
 * continues from there (Paxos Made Simple, section 3).
 *
 * <ol>
 *   <li>A new ballot exceeds all that this replica has promised or heard of. No two process starts
 *       share a ballot.
 *   <li>A ballot that a voter rejects is abandoned. A random backoff precedes the next, so that two
 *       coordinators do not depose each other forever. A lease's holder raises its ballot at once
 *       instead, and keeps the lease: the voter may only have lost an election long ago.
 *   <li>Where leases are used, only a deliberate takeover ignores them; see {@link #wanted}.
 *   <li>Coordinating confers no authority, and two replicas may do it at once. The higher ballot
 *       decides what is chosen.
 * </ol>
 */
public final class Coordinator {
  private static final int MAX_TRANSITIONS = 64;

  final ReplicaContext context;
  public final ProposalQueue proposals;
  final Acceptor acceptor;
  final Learner learner;
  final CatchUpSender catchUpSender;
  private final LeaderLease lease;
  private CoordinatorPhase phase;

  /** Those of the latest ballot; empty before the first, and after {@link #backOff}. */
  private Optional<Heartbeats> heartbeats = Optional.empty();

  /** The highest ballot that was created here, or that a voter's rejection has named (rule 1). */
  private Ballot highest = Ballot.NONE;

  /** The latest heartbeat round, counted over all ballots of this process start; 0 if none. */
  private long rounds;

  /** How often phase 1 has timed out since a quorum last promised; at most 16. */
  private int prepareTimeouts;

  /** The position of the last membership that was observed; zero for none, or for a bootstrap's. */
  private Position membersSince = Position.ZERO;

  /** The tick at which {@link #membersSince} last changed. */
  private long membershipLearnedAt;

  public Coordinator(
      ReplicaContext context,
      ProposalQueue proposals,
      Acceptor acceptor,
      Learner learner,
      CatchUpSender catchUpSender) {
    this.context = context;
    this.proposals = proposals;
    this.acceptor = acceptor;
    this.learner = learner;
    this.catchUpSender = catchUpSender;
    this.lease = new LeaderLease(context, proposals);
    this.phase = new IdlePhase(this, 0);
  }

  /** Whether this replica may vote, and so propose, at the position that is next. */
  boolean isVoter() {
    return acceptor.votesAt(context.log.next()) && context.log.membership().names(context.self);
  }

  public Optional<AcceptPhase> leading() {
    return phase instanceof AcceptPhase it ? Optional.of(it) : Optional.empty();
  }

  /** Whether it started leading so recently that replies may still be in transit. */
  public boolean isNew() {
    return leading().filter(AcceptPhase::isNew).isPresent();
  }

  public LeaderLease lease() {
    return lease;
  }

  Ballot newBallot() {
    long round = Math.max(acceptor.promised().round(), highest.round()) + 1;
    highest = new Ballot(round, context.self, context.start().nonce());
    return highest;
  }

  /** The heartbeats of a ballot, which go on from one phase to the next. */
  Heartbeats heartbeats(Ballot ballot) {
    Heartbeats current =
        heartbeats.filter(it -> it.areOf(ballot)).orElseGet(() -> new Heartbeats(this, ballot));
    heartbeats = Optional.of(current);
    return current;
  }

  /** Whether it holds the lease, or a quorum has granted it during phase 1. */
  boolean isGranted() {
    return lease.held().isPresent()
        || heartbeats.filter(it -> it.leaseUntil() > context.now()).isPresent();
  }

  /**
   * How the waiting requests may make this replica the coordinator; empty if none needs that. A
   * member that was cut off may have old requests, and must not depose a healthy leader for them.
   */
  Optional<Message.Takeover> wanted() {
    return proposals
        .claim()
        .map(
            claim ->
                ignoresLeases(claim) ? Message.Takeover.AT_ONCE : Message.Takeover.AFTER_LEASE);
  }

  /** Whether a prepare that ignores leases may go on; its caller may have given up long ago. */
  boolean mayIgnoreLeases() {
    return isGranted() || ignoresLeases(proposals.claim().orElse(Claim.LEFTOVER));
  }

  private boolean ignoresLeases(Claim claim) {
    return switch (claim) {
      case CAMPAIGN -> false;
      case READ -> context.log.exists() && context.log.membership().voters().size() == 1;
      case LEFTOVER -> acceptor.lease().holder().isEmpty();
      case SESSION -> !lease.wasEverHeld() || isLeftAloneByTheHolder();
      case TAKEOVER -> true;
    };
  }

  /**
   * An election fences nobody, so a former leader's session must get through if the winner never
   * acquires one.
   */
  private boolean isLeftAloneByTheHolder() {
    long since = context.now() - context.timing().silence();
    return acceptor.lease().isHeldByAnotherSince(context.self, since, context.now())
        && !learner.isBehind()
        && context.log.accepted().isEmpty();
  }

  /** The next heartbeat round number, unique within this process start. */
  long newRound() {
    return ++rounds;
  }

  /**
   * The prepare timeout of a campaign, in ticks. It doubles after each timeout, because promises
   * must be synced and a disk may stay slow.
   */
  long prepareTimeout() {
    Timing timing = context.timing();
    return Math.min(
        Math.max(3L * timing.retry(), timing.lease()) << prepareTimeouts, timing.silence());
  }

  /** Abandons a campaign whose prepare phase timed out. */
  CoordinatorPhase giveUp(Ballot ballot) {
    prepareTimeouts = Math.min(prepareTimeouts + 1, 16);
    releaseLeases(ballot);
    return backOff();
  }

  void resetPrepareTimeout() {
    prepareTimeouts = 0;
  }

  CoordinatorPhase backOff() {
    lease.end();
    heartbeats = Optional.empty();
    proposals.abandonInternal();
    Timing timing = context.timing();
    return new IdlePhase(
        this, context.now() + context.entropy.between(timing.backoff(), 2 * timing.backoff()));
  }

  /** Completes the requests that newly learned entries decide. */
  void observe() {
    proposals.observe(context.log.takeLearned());
    if (context.log.exists() && !context.log.membership().since().equals(membersSince)) {
      membersSince = context.log.membership().since();
      membershipLearnedAt = context.now();
    }
  }

  /**
   * Whether the membership may change again: no lease from before the last change can remain,
   * unless the current voters know of it. Quorums intersect across one change, but not necessarily
   * across two.
   */
  public boolean isSettled() {
    Timing timing = context.timing();
    boolean granted = leading().filter(it -> it.leaseUntil() > context.now()).isPresent();
    boolean neverChanged = membersSince.equals(Position.ZERO);
    return neverChanged
        || granted
        || context.now() - membershipLearnedAt >= timing.lease() + timing.grace();
  }

  public void makeProgress() {
    observe();
    lease.makeProgress();
    CoordinatorPhase before = null;
    for (int i = 0; i < MAX_TRANSITIONS && before != phase; i++) {
      before = phase;
      phase = phase.progress();
    }
  }

  public void resign() {
    phase.ballot().ifPresent(this::releaseLeases);
    proposals
        .campaign()
        .ifPresent(request -> context.refuse(request, RequestResult.Reason.WITHDRAWN));
    proposals.endCampaign();
  }

  /**
   * The only way to give grants back. The voters may support another candidate at once, so nothing
   * granted so far counts here any more, even if the answer is still under way.
   */
  void releaseLeases(Ballot ballot) {
    heartbeats.ifPresent(it -> it.followers.discardGrants());
    lease.end();
    Message resigned = new Message.Resigned(ballot, rounds);
    for (MemberId member : context.log.membership().voters().keySet()) {
      if (leading().isPresent()) {
        context.sendAhead(member, resigned);
      } else {
        context.send(member, resigned); // behind the prepare, which asks for the lease too
      }
    }
  }

  public void onPrepare(Message.Prepare m, Envelope e) {
    if (!e.from().equals(context.self)) {
      phase.onRival(m.ballot());
    }
  }

  public void onRejected(Message.Rejected m, Envelope e) {
    boolean voter = context.log.exists() && context.log.membership().names(e.from());
    if (voter) {
      highest = Ballot.max(highest, m.promised());
      if (phase.ballot().filter(m.ballot()::equals).isPresent()) {
        phase = outbid(m.ballot());
      }
    }
  }

  /** This replica's own acceptor promises a higher ballot only in a deliberate takeover. */
  private CoordinatorPhase outbid(Ballot rejected) {
    if (!isGranted()) {
      releaseLeases(rejected); // or the few that it has won would turn the next candidate away
      return backOff();
    }
    if (acceptor.promised().beats(rejected)) {
      return backOff();
    }
    return new PreparePhase(
        this, newBallot(), Message.Takeover.AFTER_LEASE, PendingProposal.Barrier.AHEAD);
  }

  public void onAbstained(Message.Abstained m, Envelope e) {
    learner.hint(e.from().id(), m.chosen());
    boolean mine = phase.ballot().filter(m.ballot()::equals).isPresent();
    if (mine && m.reason() == Message.Abstained.Reason.LEASED) {
      phase.onLeased(m);
    } else if (mine && m.reason() == Message.Abstained.Reason.LEARNER) {
      phase.onLearner(m);
    }
  }

  public void onPromise(Message.Promise m, Envelope e) {
    learner.hint(e.from().id(), m.chosen());
    phase.onPromise(m, e);
  }

  public void onAccepted(Message.Accepted m, Envelope e) {
    phase.onAccepted(m, e);
  }

  public void onFollowing(Message.Following m, Envelope e) {
    learner.hint(e.from().id(), m.chosen());
    phase.onFollowing(m, e);
  }

  public void onPreVoteGranted(Message.PreVoteGranted m, Envelope e) {
    phase.onPreVoteGranted(m, e);
  }

  public void onMessage(Envelope e) {
    phase.onMessage(e);
  }
}
