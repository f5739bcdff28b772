package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.HeldLease;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import java.util.List;
import java.util.Optional;

/**
 * The lease that this replica holds as the result of an election. It is never used for fencing.
 *
 * <ol>
 *   <li>It runs from when the heartbeat that a quorum answered was sent. The granting members count
 *       longer, and from when they received it.
 * </ol>
 */
public final class LeaderLease {
  private final ReplicaContext context;
  private final ProposalQueue proposals;

  /**
   * The tick at which a quorum's grants run out (rule 1); 0 before the first grant, and after
   * {@link #end}. A sole voter's lease outlasts it.
   */
  private long until;

  private boolean everHeld;

  /** The campaign that has won the lease; empty while none is held. */
  private Optional<RequestId> elected = Optional.empty();

  LeaderLease(ReplicaContext context, ProposalQueue proposals) {
    this.context = context;
    this.proposals = proposals;
  }

  /** Extends the lease after a quorum's grant, and reports the election once. */
  void granted(Ballot ballot, long newUntil) {
    until = Math.max(until, newUntil);
    if (elected.isEmpty() && context.now() < until) {
      elected = proposals.campaign();
      everHeld = true;
      elected.ifPresent(
          request -> context.deliveries.addAtOnce(new ReplicaEvent.Elected(request, ballot)));
    }
  }

  /** The lease, from the election until its end. */
  public Optional<HeldLease> held() {
    return elected.map(campaign -> new HeldLease(campaign, until - context.now()));
  }

  /** Whether this process has been elected at any time. */
  boolean wasEverHeld() {
    return everHeld;
  }

  /** Ends the lease if it has expired. That of a sole voter does not, since nobody else can win. */
  void makeProgress() {
    if (elected.isPresent()
        && context.now() >= until
        && !context.log.membership().members().equals(List.of(context.self))) {
      end();
    }
  }

  public void end() {
    until = 0;
    if (elected.isPresent()) {
      context.deliveries.addAtOnce(new ReplicaEvent.LeaseEnded(elected.get()));
      elected = Optional.empty();
      proposals.endCampaign();
    }
  }
}
