package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.replication.Learner;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.state.VoteCounter;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Linearizable reads at any replica that has a log. A round asks the next position's voters how far
 * they have accepted; anything chosen at or beyond that position shows in a quorum's replies.
 *
 * <ol>
 *   <li>A read takes its upper bound from a quorum's replies to a round started after the read. It
 *       completes once everything through that position is learned and delivered.
 *   <li>If a membership is learned meanwhile, later positions may have other voters, so a new round
 *       starts.
 *   <li>A read fences no session and deposes no leader. Only if all but the last position are
 *       learned, and that one stays undecided after the quorum has replied, does this replica get
 *       it decided, without a new epoch. For that a quorum must find the lease free, unless this is
 *       the only voter. A larger gap is closed by catching up from a peer.
 * </ol>
 */
public final class QuorumReads {
  private static final int MAX_ROUNDS = 8;

  private final ReplicaContext context;
  private final ProposalQueue proposals;
  private final Learner learner;

  /** All unanswered reads, including those of the open round. */
  private final List<RequestId> waiting = new ArrayList<>();

  private Optional<Round> round = Optional.empty();

  /** The number of the latest round. It counts up from a random value. */
  private long lastRound;

  /** One query to a position's voters, shared by the reads that were waiting when it began. */
  private static final class Round {
    final long number;
    final Position position;
    final Membership membership;
    final VoteCounter votes;
    final List<RequestId> requests;

    /** The tick of the last reply that came while the quorum was incomplete; 0 before the first. */
    long answeredAt;

    /**
     * The upper bound of rule 1: the highest position that a voter has reported as accepted or
     * learned, and at least what was chosen here when the round began.
     */
    Position end;

    /** The tick at which the voters whose reply is missing are next asked. */
    long retryAt;

    Round(long number, ReplicaContext context, List<RequestId> requests) {
      this.number = number;
      this.position = context.log.next();
      this.membership = context.log.membership();
      this.votes = new VoteCounter(membership, context.observations);
      this.requests = List.copyOf(requests);
      this.end = context.log.chosen();
      this.retryAt = context.now();
    }
  }

  public QuorumReads(ReplicaContext context, ProposalQueue proposals, Learner learner) {
    this.context = context;
    this.proposals = proposals;
    this.learner = learner;
    // Late answers to an earlier start must not be taken for answers to this one.
    this.lastRound = context.entropy.nextLong() >>> 2;
  }

  public void read(RequestId request) {
    if (waiting.size() >= context.config.bounds().pending()) {
      context.refuse(request, RequestResult.Reason.BUSY);
    } else {
      waiting.add(request);
    }
  }

  public void withdraw(RequestId request) {
    if (waiting.remove(request)) {
      context.refuse(request, RequestResult.Reason.WITHDRAWN);
    }
  }

  public void refuseAll(RequestResult.Reason reason) {
    waiting.forEach(request -> context.refuse(request, reason));
    waiting.clear();
    round = Optional.empty();
  }

  public void onEndIs(Message.EndIs m, Envelope e) {
    round
        .filter(open -> open.number == m.round() && open.position.equals(m.position()))
        .ifPresent(
            open -> {
              if (!open.votes.complete()) {
                open.answeredAt = context.now();
              }
              open.votes.count(e);
              if (open.membership.names(e.from())) {
                open.end = Position.max(open.end, m.end());
                learner.hint(e.from().id(), m.end());
              }
            });
  }

  public void onMessage(Envelope e) {
    round.ifPresent(open -> open.votes.refresh(e));
  }

  public void makeProgress() {
    if (!context.log.exists()) {
      return;
    }
    for (int i = 0; i < MAX_ROUNDS && step(); i++) {
      // Each step ends a round or begins one.
    }
  }

  private boolean step() {
    // The former voters may be gone, and their replies could not complete the read.
    round = round.filter(open -> open.membership.equals(context.log.membership()));
    if (round.isEmpty()) {
      if (waiting.isEmpty()) {
        return false;
      }
      round = Optional.of(new Round(++lastRound, context, waiting));
    }
    Round open = round.orElseThrow();
    if (!open.votes.complete()) {
      sendQueries(open);
      return false;
    }
    if (open.end.isAfter(context.log.chosen())) {
      awaitEnd(open);
      return false;
    }
    round = Optional.empty();
    finish(open);
    return true;
  }

  private void sendQueries(Round open) {
    if (context.now() >= open.retryAt) {
      open.retryAt = context.now() + context.timing().retry();
      Message query = new Message.AskEnd(open.number, open.position);
      open.votes.missing().forEach(member -> context.sendAhead(member.id(), query));
    }
  }

  /**
   * Waits to learn the round's end. If that takes too long, gets it decided or starts a new round.
   */
  private void awaitEnd(Round open) {
    long waited = context.now() - open.answeredAt;
    boolean isLate = waited >= context.timing().lease() + (long) context.timing().grace();
    boolean isAlone = open.membership.members().equals(List.of(context.self));
    boolean isNext = open.end.equals(context.log.next());
    if (isNext && (isLate || isAlone) && context.phase() == Phase.VOTING) {
      proposals.resolve(open.end);
    }
    // A slow disk may be about to decide the position, and a new round would end still later.
    if (isNext ? waited >= context.timing().silence() : isLate) {
      round = Optional.empty();
    }
  }

  private void finish(Round open) {
    for (RequestId request : open.requests) {
      if (waiting.remove(request)) {
        context.deliveries.addAtOnce(new ReplicaEvent.Readable(request, context.log.chosen()));
      }
    }
  }
}
