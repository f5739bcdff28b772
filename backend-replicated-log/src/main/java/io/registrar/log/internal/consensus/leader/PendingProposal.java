package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.state.ChosenLog;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Position;
import java.util.Optional;

/**
 * A request to get an entry chosen, tracked until its outcome is certain.
 *
 * <ol>
 *   <li>It is in flight at no more than one position. The entry chosen there decides its outcome.
 *   <li>It gets a new entry only after another one was chosen there, so that the first can never be
 *       chosen. Until then the same entry is proposed again.
 *   <li>If its caller withdraws it in flight, it is proposed at no other position: a late epoch
 *       would end a session that began after it.
 *   <li>It gets exactly one result.
 * </ol>
 */
public abstract class PendingProposal {
  /** An entry that may be chosen at a position. */
  private record InFlight(Position position, Entry entry) {}

  /**
   * Its entry and where it was proposed, until the entry chosen there is observed; otherwise empty
   * (rules 1 and 2).
   */
  private Optional<InFlight> inFlight = Optional.empty();

  /**
   * Whether it gets no new entry: its caller has withdrawn it (rule 3), or it is internal and the
   * coordinator has backed off.
   */
  private boolean abandoned;

  /** The application's request; empty for an internal proposal. */
  abstract Optional<RequestId> request();

  /** What to propose at {@code position}, which is free, after all that has been applied. */
  abstract Decision decide(ChosenLog log, Position position, Barrier barrier);

  /** Called when this proposal's entry is chosen. */
  abstract void chosen(ReplicaEvent.Chosen chosen, ReplicaContext context);

  /** Why it can no longer take effect, if that is certain. Called only when not in flight. */
  abstract Optional<RequestResult.Reason> obsolete(EntryRules rules);

  /** The claim of a proposal whose caller still waits. */
  Claim claimOfCaller() {
    return Claim.TAKEOVER;
  }

  final Claim claim() {
    return abandoned || request().isEmpty() ? Claim.LEFTOVER : claimOfCaller();
  }

  final void markInFlight(Position position, Entry entry) {
    inFlight = Optional.of(new InFlight(position, entry));
  }

  /** Marks it as cancelled by its caller, so that it gets no new entry. */
  final void abandon() {
    abandoned = true;
  }

  final boolean isAbandoned() {
    return abandoned;
  }

  final boolean isInFlight() {
    return inFlight.isPresent();
  }

  /** The entry that was proposed at a position and may have been chosen there. */
  final Optional<Entry> inFlightAt(Position position) {
    return inFlight.filter(at -> at.position().equals(position)).map(InFlight::entry);
  }

  /** Observes a chosen entry, and returns whether it is this proposal's. */
  final boolean observe(ReplicaEvent.Chosen chosen) {
    Optional<InFlight> here = inFlight.filter(at -> at.position().equals(chosen.position()));
    if (here.isEmpty()) {
      return false;
    }
    inFlight = Optional.empty();
    return here.get().entry().tag().equals(chosen.entry().tag());
  }

  /**
   * Whether the log has advanced past the in-flight position without that entry being seen here.
   */
  final boolean isLostBefore(Position next) {
    return inFlight.filter(at -> next.isAfter(at.position())).isPresent();
  }

  final void refuse(RequestResult.Reason reason, ReplicaContext context) {
    request().ifPresent(request -> context.refuse(request, reason));
  }

  final void unknown(ReplicaContext context) {
    request().ifPresent(request -> context.settle(request, new RequestResult.Unknown()));
  }

  /** Whether an entry of the coordinator's own ballot has been chosen (Ongaro 2015). */
  enum Barrier {
    /** Not yet: no membership may be proposed. */
    AHEAD,
    /** Chosen: memberships may be proposed. */
    PASSED
  }

  /** What to do with a proposal at the next free position. */
  sealed interface Decision {
    /** Propose this content. */
    record Propose(Content content) implements Decision {}

    /** An entry of the coordinator's own ballot must be chosen first. */
    record BarrierFirst() implements Decision {}

    /** Wait for more replies, then decide again before any later proposal. */
    record Later() implements Decision {}

    /** It can have no effect any more. */
    record Refuse(RequestResult.Reason reason) implements Decision {}
  }
}
