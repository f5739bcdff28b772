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

/**
 * Proposes an application entry. Its epoch must be current, and so must the version a batch
 * follows.
 */
public final class EntryProposal extends PendingProposal {
  private final Input.Propose input;

  public EntryProposal(Input.Propose input) {
    this.input = input;
  }

  @Override
  Optional<RequestId> request() {
    return Optional.of(input.request());
  }

  @Override
  Claim claimOfCaller() {
    return Claim.SESSION;
  }

  @Override
  Decision decide(ChosenLog log, Position position, Barrier barrier) {
    EntryRules rules = log.rules();
    if (rules.epoch() == 0 || input.content().epoch() != rules.epoch()) {
      return new Decision.Refuse(RequestResult.Reason.FENCED);
    }
    if (input.content() instanceof Content.Append append && append.follows() != rules.version()) {
      return new Decision.Refuse(RequestResult.Reason.STALE_VERSION);
    }
    return new Decision.Propose(input.content());
  }

  @Override
  void chosen(ReplicaEvent.Chosen chosen, ReplicaContext context) {
    if (chosen.effect() == ReplicaEvent.Effect.TAKEN) {
      context.settle(input.request(), new RequestResult.Taken(chosen.position()));
    } else {
      context.refuse(input.request(), RequestResult.Reason.NO_EFFECT);
    }
  }

  @Override
  Optional<RequestResult.Reason> obsolete(EntryRules rules) {
    return rules.epoch() > input.content().epoch()
        ? Optional.of(RequestResult.Reason.FENCED)
        : Optional.empty();
  }
}
