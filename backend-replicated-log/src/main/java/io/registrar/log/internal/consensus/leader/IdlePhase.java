package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.RequestResult;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Waits until a request needs a coordinator (Paxos leader) and the backoff has passed. A replica
 * that is far behind first catches up, for at most the silence timeout; otherwise it would depose
 * the leader while unable to propose.
 */
final class IdlePhase extends CoordinatorPhase {
  private final Coordinator coordinator;
  private final long until;

  /**
   * The tick at which it stops waiting to catch up. Empty until a coordinator is needed and the
   * backoff has passed, and again when none is needed.
   */
  private OptionalLong catchUpDeadline = OptionalLong.empty();

  IdlePhase(Coordinator coordinator, long until) {
    this.coordinator = coordinator;
    this.until = until;
  }

  @Override
  CoordinatorPhase progress() {
    Optional<Message.Takeover> wanted = coordinator.wanted();
    if (wanted.isEmpty()) {
      catchUpDeadline = OptionalLong.empty();
      return this;
    }
    if (!coordinator.isVoter()) {
      coordinator.lease().end();
      coordinator.proposals.refuseAll(RequestResult.Reason.NOT_A_VOTER);
      return this;
    }
    if (coordinator.context.now() < until || isCatchingUp()) {
      return this;
    }
    return wanted.get() == Message.Takeover.AT_ONCE
        ? new PreparePhase(
            coordinator,
            coordinator.newBallot(),
            Message.Takeover.AT_ONCE,
            PendingProposal.Barrier.AHEAD)
        : new PreVotePhase(coordinator);
  }

  private boolean isCatchingUp() {
    ReplicaContext context = coordinator.context;
    if (catchUpDeadline.isEmpty()) {
      catchUpDeadline = OptionalLong.of(context.now() + context.timing().silence());
    }
    return coordinator.learner.isFarBehind() && context.now() < catchUpDeadline.getAsLong();
  }
}
