package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.state.ChosenLog;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** Changes one voter (Ongaro's thesis, section 4.1). */
public final class MembershipProposal extends PendingProposal {
  /** Makes the membership for a position from the one in force; empty if there is nothing to do. */
  public interface Step extends BiFunction<Membership, Position, Optional<Membership>> {}

  private final Optional<RequestId> request;
  private final Step step;

  /** The position at which the step first yielded no change. Only there may the proposal wait. */
  private Optional<Position> deferredAt = Optional.empty();

  private final BooleanSupplier tooEarly;

  /**
   * A proposal to change one voter.
   *
   * @param request empty if the coordinator itself initiates the change
   * @param step computes the new membership
   * @param tooEarly consulted if the step yields no change: whether the coordinator is so new that
   *     the replies it needs may still arrive
   */
  public MembershipProposal(Optional<RequestId> request, Step step, BooleanSupplier tooEarly) {
    this.request = request;
    this.step = step;
    this.tooEarly = tooEarly;
  }

  @Override
  Optional<RequestId> request() {
    return request;
  }

  /**
   * No membership is proposed before an entry of the coordinator's own ballot is chosen (Ongaro,
   * bug in single-server membership changes, raft-dev 2015). Here the voters of a position are
   * fixed by the positions before it, so that agreement does not depend on it; it keeps two
   * coordinators from changing the same membership in turn.
   */
  @Override
  Decision decide(ChosenLog log, Position position, Barrier barrier) {
    if (barrier == Barrier.AHEAD) {
      return new Decision.BarrierFirst();
    }
    Membership current = log.membership();
    Optional<Membership> next =
        step.apply(current, position).filter(changed -> !changed.voters().equals(current.voters()));
    return next.<Decision>map(
            changed -> new Decision.Propose(new Content.ChangeMembership(changed)))
        .orElseGet(() -> deferOrRefuse(position));
  }

  /**
   * Defers only within one leadership, which an unchanged position identifies, since nothing else
   * is proposed meanwhile. Otherwise two deferring coordinators would depose each other forever.
   */
  private Decision deferOrRefuse(Position position) {
    if (deferredAt.isEmpty()) {
      deferredAt = Optional.of(position);
    }
    boolean first = deferredAt.filter(position::equals).isPresent();
    return first && tooEarly.getAsBoolean()
        ? new Decision.Later()
        : new Decision.Refuse(RequestResult.Reason.NOT_READY);
  }

  @Override
  void chosen(ReplicaEvent.Chosen chosen, ReplicaContext context) {
    RequestResult result =
        chosen.effect() == ReplicaEvent.Effect.TAKEN
            ? new RequestResult.Taken(chosen.position())
            : new RequestResult.Refused(RequestResult.Reason.NO_EFFECT);
    request.ifPresent(asked -> context.settle(asked, result));
  }

  @Override
  Optional<RequestResult.Reason> obsolete(EntryRules rules) {
    return Optional.empty();
  }
}
