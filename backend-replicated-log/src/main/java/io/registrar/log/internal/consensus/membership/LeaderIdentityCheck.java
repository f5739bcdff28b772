package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.replication.Acceptor;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The followers' word for their coordinator, when an empty replica claims its place.
 *
 * <ol>
 *   <li>No replica hears what is said under its own number, so a coordinator cannot refuse a
 *       joining replica of its own place, as {@link MemberReplacement} refuses those of the others.
 *       The voters that have promised it their votes do.
 *   <li>They ask it first whether it is there. Only an answer to a question that was put after the
 *       joining replica was met says so; and each refusal takes a new answer.
 *   <li>Two processes have one number, and what is sent to it goes to the one that was heard last.
 *       So the question is put when the coordinator has been heard, and the refusal is sent when
 *       the joining replica has.
 * </ol>
 */
public final class LeaderIdentityCheck {
  private static final int MOST = Membership.MOST;

  private static final class Claim {
    final Member holder;
    final long question;
    boolean answered;
    long askAgain;
    long heard;

    Claim(Member holder, long question) {
      this.holder = holder;
      this.question = question;
    }
  }

  private final ReplicaContext context;
  private final Acceptor acceptor;
  private final Map<Member, Claim> identityCheck = new TreeMap<>();

  public LeaderIdentityCheck(ReplicaContext context, Acceptor acceptor) {
    this.context = context;
    this.acceptor = acceptor;
  }

  public void onStatus(Message.Status m, Envelope e) {
    boolean ours = context.ensemble().isPresent() && context.ensemble().equals(e.ensemble());
    Member memberJoin = e.from();
    Optional<Member> holder = coordinator().filter(it -> it.id().equals(memberJoin.id()));
    if (!ours || m.phase() != Phase.LEARNING || holder.filter(memberJoin::equals).isPresent()) {
      return;
    }
    holder.ifPresent(it -> claim(memberJoin, it));
  }

  /** The voter that this one has promised to hear, if it is another one. */
  private Optional<Member> coordinator() {
    Member proposer = acceptor.promised().proposer();
    boolean follows =
        acceptor.votesAt(context.log.next())
            && context.log.membership().names(proposer)
            && !proposer.equals(context.self);
    return follows ? Optional.of(proposer) : Optional.empty();
  }

  private void claim(Member memberJoin, Member holder) {
    Claim claim = identityCheck.get(memberJoin);
    if (claim != null && claim.answered) {
      context.notice(Delivery.Notice.TWIN, memberJoin.id());
      context.send(memberJoin, new Message.NotAdmitted(memberJoin, claim.holder));
    }
    boolean fresh = claim == null || claim.answered || !claim.holder.equals(holder);
    if (fresh && (claim != null || identityCheck.size() < MOST)) {
      claim = new Claim(holder, context.entropy.nextLong() >>> 2);
      identityCheck.put(memberJoin, claim);
    }
    if (claim != null) {
      claim.heard = context.now();
    }
  }

  public void heard(Envelope e) {
    for (Claim claim : identityCheck.values()) {
      boolean due = !claim.answered && context.now() >= claim.askAgain;
      if (due && claim.holder.equals(e.from())) {
        claim.askAgain = context.now() + context.timing().retry();
        context.send(e.from(), new Message.AskEnd(claim.question, context.log.next()));
      }
    }
  }

  public void onEndIs(Message.EndIs m, Envelope e) {
    for (Claim claim : identityCheck.values()) {
      boolean answers = claim.question == m.round() && claim.holder.equals(e.from());
      claim.answered = claim.answered || answers;
    }
  }

  public void makeProgress() {
    long quiet = context.now() - 4L * context.timing().status();
    identityCheck.values().removeIf(claim -> claim.heard < quiet);
  }
}
