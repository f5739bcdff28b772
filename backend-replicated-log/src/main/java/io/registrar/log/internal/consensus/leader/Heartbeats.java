package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The heartbeats of one ballot among one membership. A candidate begins them in phase 1: promises
 * wait for disks, which may take longer than the grants that its prepare has won.
 */
final class Heartbeats {
  final HeartbeatTracker followers;

  private final Coordinator coordinator;
  private final ReplicaContext context;
  private final Ballot ballot;
  private final Membership membership;

  /** The tick at which the next round is due. */
  private long heartbeatAt;

  /**
   * The tick at which the latest round that a quorum has answered was sent; at first, the tick of
   * construction. Only {@link #hearsQuorum} brings it up to date.
   */
  private long quorumHeardAt;

  Heartbeats(Coordinator coordinator, Ballot ballot) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.ballot = ballot;
    this.membership = context.log.membership();
    this.followers = new HeartbeatTracker(membership, context.observations);
    this.quorumHeardAt = context.now();
    // A prepare asks for the lease too, but only a heartbeat renews one.
    boolean renews = coordinator.lease().held().isPresent();
    this.heartbeatAt = context.now() + (renews ? 0 : context.timing().heartbeat());
  }

  boolean areOf(Ballot other) {
    return ballot.equals(other) && membership.equals(context.log.membership());
  }

  boolean isDue() {
    return context.now() >= heartbeatAt;
  }

  void makeDue() {
    heartbeatAt = context.now();
  }

  /** Starts a round to all peers. */
  void send() {
    boolean asks = coordinator.proposals.campaign().isPresent() && hearsQuorum();
    long round = coordinator.newRound();
    followers.sent(round, context.now());
    heartbeatAt = context.now() + context.timing().heartbeat();
    Message.Heartbeat.Lease lease =
        asks ? Message.Heartbeat.Lease.ASKED : Message.Heartbeat.Lease.NOT_ASKED;
    Message heartbeat =
        new Message.Heartbeat(ballot, round, context.log.chosen(), context.log.tag(), lease);
    SortedSet<MemberId> all = new TreeSet<>(context.peers());
    all.addAll(membership.voters().keySet());
    all.add(context.config.self());
    all.forEach(member -> context.sendAhead(member, heartbeat));
  }

  /**
   * Whether a quorum has answered within the time that a grant lasts. Without one, a candidate
   * cannot win, and the few grants that it renews would keep a majority from electing another. Its
   * heartbeats go on, so it asks again as soon as a quorum answers.
   */
  private boolean hearsQuorum() {
    quorumHeardAt = Math.max(quorumHeardAt, followers.confirmedAt().orElse(0L));
    return context.now() - quorumHeardAt <= context.timing().lease() + context.timing().grace();
  }

  /** Until when a quorum has granted the lease; 0 if it has not. */
  long leaseUntil() {
    return followers.leaseUntil(context.timing().lease());
  }
}
