package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.state.VoteCounter;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Position;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Paxos phase 1 for one position (Paxos Made Simple, section 2.2).
 *
 * <ol>
 *   <li>Only voters in this position's membership count. After a membership entry, the phase runs
 *       again among the new voters for the next position.
 *   <li>Nothing is proposed until all earlier positions are learned here. If a peer is ahead, this
 *       replica catches up and then prepares the following position.
 *   <li>If any member of the quorum has accepted an entry at the position, the one with the highest
 *       ballot must be proposed.
 *   <li>A candidate sends heartbeats meanwhile. While a quorum grants them, it waits for slow
 *       disks, and ignores a minority that has granted the lease to another.
 *   <li>Of two candidates that prepare at once, the one with the lower ballot gives up. If both
 *       did, they could collide again and again where a round trip is longer than the backoff.
 * </ol>
 */
final class PreparePhase extends CoordinatorPhase {
  private final Coordinator coordinator;
  private final ReplicaContext context;
  private final Ballot ballot;
  private final Message.Takeover takeover;
  private final PendingProposal.Barrier barrier;
  private final Position position;
  private final VoteCounter votes;

  /** By sender, the vote at this position that its promise has reported, if any (rule 3). */
  private final Map<Member, Vote> accepted = new TreeMap<>();

  private final Heartbeats heartbeats;
  private final long began;
  private final long deadline;

  /** Whether a member has abstained from this ballot because its lease was not free. */
  private boolean leased;

  /** Whether a promise has shown that this position is chosen already (rule 2). */
  private boolean behind;

  /**
   * The highest ballot in another replica's prepare during this phase; {@link Ballot#NONE} if there
   * was none (rule 5).
   */
  private Ballot rival = Ballot.NONE;

  /** The tick at which the voters whose promise is missing are asked again. */
  private long retryAt;

  PreparePhase(
      Coordinator coordinator,
      Ballot ballot,
      Message.Takeover takeover,
      PendingProposal.Barrier barrier) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.ballot = ballot;
    this.takeover = takeover;
    this.barrier = barrier;
    this.position = context.log.next();
    this.votes = new VoteCounter(context.log.membership(), context.observations);
    this.heartbeats = coordinator.heartbeats(ballot);
    this.began = context.now();
    this.deadline = context.now() + coordinator.prepareTimeout();
    sendPrepares();
  }

  private void sendPrepares() {
    Message prepare = new Message.Prepare(ballot, position, takeover);
    votes.missing().forEach(member -> context.send(member, prepare));
    retryAt = context.now() + context.timing().retry();
  }

  @Override
  Optional<Ballot> ballot() {
    return Optional.of(ballot);
  }

  @Override
  CoordinatorPhase progress() {
    if (!coordinator.isVoter()) {
      return coordinator.backOff();
    }
    if (!context.log.next().equals(position)) {
      return new PreparePhase(coordinator, ballot, takeover, barrier);
    }
    if (votes.complete()) {
      coordinator.resetPrepareTimeout();
      if (takeover == Message.Takeover.AFTER_LEASE && !isCandidate()) {
        coordinator.releaseLeases(ballot);
      }
      return new AcceptPhase(coordinator, ballot, barrier, highestAccepted());
    }
    if (takeover == Message.Takeover.AT_ONCE && !coordinator.mayIgnoreLeases()) {
      return coordinator.backOff();
    }
    if (isCandidate()) {
      keepGrants();
    }
    boolean campaign = takeover == Message.Takeover.AFTER_LEASE && !isWorthWaitingFor();
    if (campaign && (rival.equals(Ballot.NONE) ? leased : rival.beats(ballot))) {
      coordinator.releaseLeases(ballot);
      return coordinator.backOff();
    }
    if (campaign && context.now() >= deadline) {
      return coordinator.giveUp(ballot);
    }
    if (context.now() >= retryAt) {
      sendPrepares();
    }
    return this;
  }

  private boolean isCandidate() {
    return coordinator.proposals.campaign().isPresent();
  }

  /** Renews a lease that is held. One is won only in phase 2, among voters known to be current. */
  private void keepGrants() {
    if (heartbeats.isDue()) {
      heartbeats.send();
    }
    if (coordinator.lease().held().isPresent()) {
      coordinator.lease().granted(ballot, heartbeats.leaseUntil());
    }
  }

  /**
   * A voter that grants the lease will promise too, however slow its disk or link. But a candidate
   * that is behind and does not catch up must make way for another.
   */
  private boolean isWorthWaitingFor() {
    boolean stuck = behind && context.now() - began >= 2L * context.timing().silence();
    return coordinator.isGranted() && !stuck;
  }

  /** The highest-ballot vote in the quorum (invariant P2c of Paxos Made Simple). */
  private Optional<Vote> highestAccepted() {
    return accepted.entrySet().stream()
        .filter(vote -> votes.counts(vote.getKey()))
        .map(Map.Entry::getValue)
        .max(Comparator.comparing(Vote::ballot));
  }

  @Override
  void onPromise(Message.Promise m, Envelope e) {
    boolean mine = m.ballot().equals(ballot) && m.position().equals(position);
    behind = behind || (mine && !position.isAfter(m.chosen()));
    if (mine && position.isAfter(m.chosen())) {
      votes.count(e);
      m.accepted().ifPresent(vote -> accepted.put(e.from(), vote));
    }
  }

  @Override
  void onRival(Ballot other) {
    rival = Ballot.max(rival, other);
  }

  @Override
  void onLeased(Message.Abstained m) {
    leased = true;
  }

  /** The member is about to start voting. Retries on the next tick, before the lease runs out. */
  @Override
  void onLearner(Message.Abstained m) {
    if (m.position().equals(position)) {
      retryAt = Math.min(retryAt, context.now() + 1);
    }
  }

  @Override
  void onFollowing(Message.Following m, Envelope e) {
    if (m.ballot().equals(ballot)) {
      heartbeats.followers.count(m, e);
    }
  }

  @Override
  void onMessage(Envelope e) {
    heartbeats.followers.refresh(e);
    votes.refresh(e);
  }
}
