package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.ReplicaLimits;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The local requests that need this replica to be the coordinator (Paxos leader).
 *
 * <ol>
 *   <li>At most {@link ReplicaLimits#pending} requests wait; further ones are refused.
 *   <li>Proposals are made in arrival order.
 * </ol>
 */
public final class ProposalQueue {
  private final ReplicaContext context;

  /** The proposals without a result, in arrival order (rule 2). Those in flight are among them. */
  private final Deque<PendingProposal> queue = new ArrayDeque<>();

  /** The unanswered requests to confirm a session. They count towards the limit of rule 1. */
  private final List<Input.Confirm> confirmations = new ArrayList<>();

  /** The request to be elected, which stays while its lease is held; empty if there is none. */
  private Optional<RequestId> campaign = Optional.empty();

  /** A position that blocks a read and must be decided; empty if none, or once it is learned. */
  private Optional<Position> toResolve = Optional.empty();

  public ProposalQueue(ReplicaContext context) {
    this.context = context;
  }

  public void add(PendingProposal proposal) {
    if (isFull()) {
      proposal.refuse(RequestResult.Reason.BUSY, context);
    } else {
      queue.add(proposal);
    }
  }

  public void add(Input.Confirm confirm) {
    if (isFull()) {
      context.refuse(confirm.request(), RequestResult.Reason.BUSY);
    } else {
      confirmations.add(confirm);
    }
  }

  public void campaign(RequestId request) {
    if (campaign.isPresent()) {
      context.refuse(request, RequestResult.Reason.BUSY);
    } else {
      campaign = Optional.of(request);
    }
  }

  Optional<RequestId> campaign() {
    return campaign;
  }

  void endCampaign() {
    campaign = Optional.empty();
  }

  /** Requests a decision on a position that blocks a read. */
  void resolve(Position position) {
    toResolve = Optional.of(position);
  }

  boolean isFull() {
    return queue.size() + confirmations.size() >= context.config.bounds().pending();
  }

  /** Whether a membership change is queued. */
  public boolean changesMembership() {
    return queue.stream().anyMatch(MembershipProposal.class::isInstance);
  }

  /** The strongest reason for which a coordinator is needed; empty if none is. */
  Optional<Claim> claim() {
    Optional<Claim> strongest =
        queue.stream().map(PendingProposal::claim).max(Comparator.naturalOrder());
    if (!confirmations.isEmpty()) {
      return strongest.filter(Claim.TAKEOVER::equals).or(() -> Optional.of(Claim.SESSION));
    }
    return strongest
        .or(() -> toResolve.map(position -> Claim.READ))
        .or(() -> campaign.map(request -> Claim.CAMPAIGN));
  }

  /** Gives up what this replica proposed as the coordinator; its successor decides anew. */
  void abandonInternal() {
    queue.stream().filter(it -> it.request().isEmpty()).forEach(PendingProposal::abandon);
  }

  /** The first proposal that is not in flight. */
  Optional<PendingProposal> next() {
    for (PendingProposal proposal : queue) {
      if (!proposal.isInFlight()) {
        return Optional.of(proposal);
      }
    }
    return Optional.empty();
  }

  /** The entry that this replica proposed at a position under an earlier ballot. */
  Optional<Entry> inFlightAt(Position position) {
    for (PendingProposal proposal : queue) {
      Optional<Entry> proposed = proposal.inFlightAt(position);
      if (proposed.isPresent()) {
        return proposed;
      }
    }
    return Optional.empty();
  }

  Optional<Position> toResolve() {
    return toResolve;
  }

  void drop(PendingProposal proposal) {
    queue.remove(proposal);
  }

  List<Input.Confirm> confirmations() {
    return List.copyOf(confirmations);
  }

  void drop(Input.Confirm confirm) {
    confirmations.remove(confirm);
  }

  /** Completes the requests that the learned entries decide. */
  void observe(List<ReplicaEvent.Chosen> learned) {
    for (ReplicaEvent.Chosen chosen : learned) {
      for (PendingProposal proposal : List.copyOf(queue)) {
        if (proposal.observe(chosen)) {
          queue.remove(proposal);
          proposal.chosen(chosen, context);
        }
      }
    }
    if (context.log.exists()) {
      sweep();
    }
  }

  private void sweep() {
    EntryRules rules = context.log.rules();
    for (Iterator<PendingProposal> all = queue.iterator(); all.hasNext(); ) {
      PendingProposal proposal = all.next();
      if (proposal.isLostBefore(context.log.next())) {
        all.remove();
        proposal.unknown(context);
      } else if (!proposal.isInFlight() && proposal.isAbandoned()) {
        all.remove();
        proposal.refuse(RequestResult.Reason.WITHDRAWN, context);
      } else if (!proposal.isInFlight() && proposal.obsolete(rules).isPresent()) {
        all.remove();
        proposal.refuse(proposal.obsolete(rules).orElseThrow(), context);
      }
    }
    for (Input.Confirm confirm : confirmations()) {
      if (rules.epoch() > confirm.epoch()) {
        drop(confirm);
        context.refuse(confirm.request(), RequestResult.Reason.FENCED);
      }
    }
    toResolve = toResolve.filter(position -> position.isAfter(context.log.chosen()));
  }

  /** Cancels a request. One already in flight may still be chosen, but gets no new entry. */
  public void withdraw(RequestId request) {
    for (PendingProposal proposal : List.copyOf(queue)) {
      boolean asked = proposal.request().filter(request::equals).isPresent();
      if (asked && proposal.isInFlight()) {
        proposal.abandon();
      } else if (asked) {
        drop(proposal);
        proposal.refuse(RequestResult.Reason.WITHDRAWN, context);
      }
    }
    for (Input.Confirm confirm : confirmations()) {
      if (confirm.request().equals(request)) {
        drop(confirm);
        context.refuse(request, RequestResult.Reason.WITHDRAWN);
      }
    }
  }

  /** Refuses the waiting requests because this replica has stopped or is not a voter. */
  public void refuseAll(RequestResult.Reason reason) {
    for (PendingProposal proposal : List.copyOf(queue)) {
      if (!proposal.isInFlight()) {
        drop(proposal);
        proposal.refuse(reason, context);
      } else if (reason == RequestResult.Reason.STOPPED) {
        drop(proposal);
        proposal.unknown(context);
      }
    }
    confirmations.forEach(confirm -> context.refuse(confirm.request(), reason));
    confirmations.clear();
    campaign.ifPresent(request -> context.refuse(request, reason));
    campaign = Optional.empty();
    toResolve = Optional.empty();
  }
}
