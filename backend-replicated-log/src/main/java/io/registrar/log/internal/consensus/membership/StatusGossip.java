package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.replication.Learner;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import java.util.Optional;

/** Sends this replica's status to all peers periodically, and to any peer that requests it. */
public final class StatusGossip {
  private final ReplicaContext context;
  private final Bootstrap bootstrap;
  private final Learner learner;

  /** The tick at which the next broadcast is due. */
  private long nextGossipAt;

  public StatusGossip(ReplicaContext context, Bootstrap bootstrap, Learner learner) {
    this.context = context;
    this.bootstrap = bootstrap;
    this.learner = learner;
  }

  /** Broadcasts the status when it is due. */
  public void makeProgress() {
    if (context.now() >= nextGossipAt) {
      boolean bootstrapping = context.phase() == Phase.EMPTY || context.phase() == Phase.HOLDING;
      nextGossipAt =
          context.now() + (bootstrapping ? context.timing().retry() : context.timing().status());
      Message status = status(Message.Status.Reply.ANSWER);
      context.peers().forEach(peer -> context.send(peer, status));
    }
  }

  public void onStatus(Message.Status m, Envelope e) {
    if (context.ensemble().isPresent() && context.ensemble().equals(e.ensemble())) {
      learner.hint(e.from().id(), m.chosen());
    }
    if (m.reply() == Message.Status.Reply.ANSWER) {
      context.send(e.from(), status(Message.Status.Reply.NOTHING));
    }
  }

  private Message status(Message.Status.Reply reply) {
    Optional<Membership> membership =
        context.log.exists() ? Optional.of(context.log.membership()) : Optional.empty();
    return new Message.Status(
        context.phase(), bootstrap.attempt(), context.log.chosen(), membership, reply);
  }
}
