package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.state.ChosenLog;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Position;
import java.util.Optional;

/** Begins an epoch above every earlier one and above the caller's lower bound, {@code floor}. */
public final class EpochProposal extends PendingProposal {
  private final Input.Acquire input;

  public EpochProposal(Input.Acquire input) {
    this.input = input;
  }

  @Override
  Optional<RequestId> request() {
    return Optional.of(input.request());
  }

  @Override
  Decision decide(ChosenLog log, Position position, Barrier barrier) {
    long highest = Math.max(log.rules().epoch(), input.floor());
    if (highest == Long.MAX_VALUE) {
      return new Decision.Refuse(RequestResult.Reason.NO_EFFECT);
    }
    return new Decision.Propose(new Content.BeginEpoch(highest + 1, input.owner()));
  }

  @Override
  void chosen(ReplicaEvent.Chosen chosen, ReplicaContext context) {
    Content.BeginEpoch begun = (Content.BeginEpoch) chosen.entry().content();
    if (chosen.effect() == ReplicaEvent.Effect.TAKEN) {
      context.deliveries.addAtOnce(
          new ReplicaEvent.Acquired(input.request(), begun.number(), chosen.position()));
    } else {
      context.refuse(input.request(), RequestResult.Reason.FENCED);
    }
  }

  @Override
  Optional<RequestResult.Reason> obsolete(EntryRules rules) {
    return Optional.empty();
  }
}
