package io.registrar.log.internal.consensus.leader;

import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.paxos.Member;
import java.util.Map;
import java.util.TreeMap;

/**
 * Repeats one {@link Message.Accept} for the voters that have not answered it.
 *
 * <ol>
 *   <li>A small entry is simply sent again.
 *   <li>A large entry may still be on a thin link, or wait for a slow disk, and copies would only
 *       delay it. The voter is asked how far it has accepted instead. That question travels behind
 *       the entry, and its answer behind the vote, so an answer without a vote shows a loss.
 *   <li>A voter that lacks earlier entries gets no copy until it has caught up.
 * </ol>
 */
final class Retransmission {
  /** An entry of this size costs little more than the question and its answer. */
  private static final int SMALL_BYTES = 1 << 10;

  private final ReplicaContext context;
  private final Message.Accept accept;

  /** The round of the question that follows each voter's latest copy. */
  private final Map<Member, Long> questions = new TreeMap<>();

  Retransmission(ReplicaContext context, Message.Accept accept) {
    this.context = context;
    this.accept = accept;
  }

  /** Reminds a voter whose vote is overdue. */
  void remind(Member voter) {
    if (accept.entry().content().encodedSize() <= SMALL_BYTES) {
      context.sendAhead(voter.id(), accept);
    } else {
      // Random, so that no read takes the answer for its own.
      long round = questions.computeIfAbsent(voter, first -> context.entropy.nextLong() >>> 2);
      context.sendAhead(voter.id(), new Message.AskEnd(round, accept.position()));
    }
  }

  /** Takes the answer of a voter whose vote is still missing. */
  void onEndIs(Message.EndIs m, Member voter) {
    boolean canVote = !accept.position().isAfter(m.end().next());
    if (canVote && questions.remove(voter, m.round())) {
      context.sendAhead(voter.id(), accept);
    }
  }
}
