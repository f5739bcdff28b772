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
 * </ol>
 */
final class PreVotePhase extends CoordinatorPhase {
  /** Ticks between two voters' turns: enough for a pre-vote and a prepare. */
  private static final int TURN = 2;

  private final Coordinator coordinator;
  private final ReplicaContext context;
  private final Position position;
  private final long round;
  private final VoteCounter tally;
  private final long until;

  /** The number of requests sent since the locally granted lease expired. */
  private int asked;

  private long again;

  PreVotePhase(Coordinator coordinator) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.position = context.log.next();
    this.tally = new VoteCounter(context.log.membership(), context.observations);
    this.round = context.entropy.nextLong() & Long.MAX_VALUE;
    this.until = context.now() + 3L * context.timing().retry();
    ask();
  }

  private void ask() {
    int retry = context.timing().retry();
    if (isFree()) {
      again = context.now() + Math.min(retry, 1 << asked) + TURN * turn();
      asked = Math.min(asked + 1, 30);
    } else {
      again = context.now() + context.entropy.between(retry, 2 * retry);
      asked = 0;
    }
    Message canvass = new Message.Canvass(round, context.log.chosen());
    tally.missing().forEach(member -> context.send(member, canvass));
  }

  @Override
  CoordinatorPhase progress() {
    Optional<Message.Haste> wanted = coordinator.proposals.wanted();
    if (wanted.filter(haste -> haste == Message.Haste.AFTER_LEASE).isEmpty()) {
      return new IdlePhase(coordinator, context.now());
    }
    if (!coordinator.isVoter()) {
      return new IdlePhase(coordinator, context.now());
    }
    if (tally.complete()) {
      return new PreparePhase(
          coordinator,
          coordinator.newBallot(),
          Message.Haste.AFTER_LEASE,
          PendingProposal.Barrier.AHEAD);
    }
    if (context.now() >= until || !context.log.next().equals(position)) {
      return new PreVotePhase(coordinator);
    }
    if (asked == 0 && isFree()) {
      again = Math.min(again, context.now() + TURN * turn());
    }
    if (context.now() >= again) {
      ask();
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
  void onCanvassed(Message.Canvassed m, Envelope e) {
    if (m.round() == round) {
      tally.count(e);
    }
  }
}
