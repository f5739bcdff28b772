package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.state.VoteCounter;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Position;
import java.util.Optional;

/**
 * Checks that the lease is free before campaigning (the pre-vote of Ongaro's thesis, section 9.6,
 * applied to the lease).
 *
 * <ol>
 *   <li>Once the locally granted lease has expired, it asks immediately and retries quickly, since
 *       the other grants expire at about the same time. A late reply counts only briefly, because
 *       another candidate may have won since.
 *   <li>Voters take turns in id order, skipping the last holder, to avoid split votes.
 *   <li>Each new position discards the replies. While the lease is held, it causes no new request,
 *       or every standby would add two messages to every commit.
 * </ol>
 */
final class PreVotePhase extends CoordinatorPhase {
  /** Ticks between two voters' turns: enough for a pre-vote and a prepare. */
  private static final int TURN = 2;

  private final Coordinator coordinator;
  private final ReplicaContext context;
  private final Position position;
  private final long round;
  private final VoteCounter votes;
  private final long until;

  /** The number of requests sent since the locally granted lease expired. */
  private int attempts;

  /** The tick at which the voters whose reply is missing are asked again. */
  private long retryAt;

  PreVotePhase(Coordinator coordinator) {
    this(coordinator, 0);
    sendRequests();
  }

  private PreVotePhase(Coordinator coordinator, long retryAt) {
    this.retryAt = retryAt;
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.position = context.log.next();
    this.votes = new VoteCounter(context.log.membership(), context.observations);
    this.round = context.entropy.nextLong() & Long.MAX_VALUE;
    this.until = context.now() + 3L * context.timing().retry();
  }

  private void sendRequests() {
    int retry = context.timing().retry();
    if (isFree()) {
      retryAt = context.now() + Math.min(retry, 1 << attempts) + TURN * turn();
      attempts = Math.min(attempts + 1, 30);
    } else {
      retryAt = context.now() + context.entropy.between(retry, 2 * retry);
      attempts = 0;
    }
    Message request = new Message.PreVote(round, context.log.chosen());
    votes.missing().forEach(member -> context.send(member, request));
  }

  @Override
  CoordinatorPhase progress() {
    Optional<Message.Takeover> wanted = coordinator.wanted();
    if (wanted.filter(takeover -> takeover == Message.Takeover.AFTER_LEASE).isEmpty()) {
      return new IdlePhase(coordinator, context.now());
    }
    if (!coordinator.isVoter()) {
      return new IdlePhase(coordinator, context.now());
    }
    if (votes.complete() && isFree()) {
      return new PreparePhase(
          coordinator,
          coordinator.newBallot(),
          Message.Takeover.AFTER_LEASE,
          PendingProposal.Barrier.AHEAD);
    }
    boolean advanced = !context.log.next().equals(position);
    if (advanced && !isFree()) {
      return new PreVotePhase(coordinator, retryAt);
    }
    if (advanced || context.now() >= until) {
      return new PreVotePhase(coordinator);
    }
    if (attempts == 0 && isFree()) {
      retryAt = Math.min(retryAt, context.now() + TURN * turn());
    }
    if (context.now() >= retryAt) {
      sendRequests();
    }
    return this;
  }

  private boolean isFree() {
    return coordinator.acceptor.lease().isFreeFor(context.self, context.now());
  }

  /** How many voters come before this one. */
  private int turn() {
    Optional<Member> last = coordinator.acceptor.lease().holder();
    return (int)
        context.log.membership().members().stream()
            .takeWhile(member -> !member.equals(context.self))
            .filter(member -> last.filter(member::equals).isEmpty())
            .count();
  }

  @Override
  void onPreVoteGranted(Message.PreVoteGranted m, Envelope e) {
    if (m.round() == round) {
      votes.count(e);
    }
  }
}
