package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.replication.Acceptor;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lets followers refuse a joining replica that claims the id of their live coordinator (Paxos
 * leader).
 *
 * <ol>
 *   <li>Replicas ignore messages from their own id, so the coordinator cannot refuse the joining
 *       replica through {@link MemberReplacement}. The voters that have promised the coordinator's
 *       ballot do so instead.
 *   <li>These voters first probe the coordinator. Only a reply to a probe sent after the joining
 *       replica appeared proves that the coordinator is alive, and each refusal needs a new reply.
 *   <li>If two processes use the same member id, messages to that id go to the process that was
 *       heard last. So the probe is sent right after hearing the coordinator, and the refusal right
 *       after hearing the joining replica.
 * </ol>
 */
public final class LeaderIdentityCheck {
  /**
   * The most claims that are tracked at once. A claim that is not repeated within four status
   * intervals is dropped, which makes room for another.
   */
  private static final int MAX_CLAIMS = Membership.MOST;

  private static final class Claim {
    final Member holder;
    final long probe;

    /**
     * Whether the holder of the id, the coordinator, has answered this probe, which allows one
     * refusal (rule 2).
     */
    boolean answered;

    /** The tick from which a message of the holder causes the next probe (rule 3); 0 at first. */
    long retryAt;

    /** The tick at which the joining replica last made this claim. */
    long lastHeard;

    Claim(Member holder, long probe) {
      this.holder = holder;
      this.probe = probe;
    }
  }

  private final ReplicaContext context;
  private final Acceptor acceptor;

  /** By joining replica, its claim to the coordinator's id. */
  private final Map<Member, Claim> claims = new TreeMap<>();

  public LeaderIdentityCheck(ReplicaContext context, Acceptor acceptor) {
    this.context = context;
    this.acceptor = acceptor;
  }

  public void onStatus(Message.Status m, Envelope e) {
    boolean ours = context.ensemble().isPresent() && context.ensemble().equals(e.ensemble());
    Member joining = e.from();
    Optional<Member> holder = coordinator().filter(it -> it.id().equals(joining.id()));
    if (!ours || m.phase() != Phase.LEARNING || holder.filter(joining::equals).isPresent()) {
      return;
    }
    holder.ifPresent(it -> claim(joining, it));
  }

  /**
   * The proposer of the ballot that this replica has promised; empty unless this replica votes and
   * the proposer is another voter.
   */
  private Optional<Member> coordinator() {
    Member proposer = acceptor.promised().proposer();
    boolean follows =
        acceptor.votesAt(context.log.next())
            && context.log.membership().names(proposer)
            && !proposer.equals(context.self);
    return follows ? Optional.of(proposer) : Optional.empty();
  }

  private void claim(Member joining, Member holder) {
    Claim claim = claims.get(joining);
    if (claim != null && claim.answered) {
      context.notice(ReplicaEvent.Notice.DUPLICATE_ID, joining.id());
      context.send(joining, new Message.NotAdmitted(joining, claim.holder));
    }
    boolean fresh = claim == null || claim.answered || !claim.holder.equals(holder);
    if (fresh && (claim != null || claims.size() < MAX_CLAIMS)) {
      claim = new Claim(holder, context.entropy.nextLong() >>> 2);
      claims.put(joining, claim);
    }
    if (claim != null) {
      claim.lastHeard = context.now();
    }
  }

  public void onMessage(Envelope e) {
    for (Claim claim : claims.values()) {
      boolean due = !claim.answered && context.now() >= claim.retryAt;
      if (due && claim.holder.equals(e.from())) {
        claim.retryAt = context.now() + context.timing().retry();
        context.send(e.from(), new Message.AskEnd(claim.probe, context.log.next()));
      }
    }
  }

  public void onEndIs(Message.EndIs m, Envelope e) {
    for (Claim claim : claims.values()) {
      boolean answers = claim.probe == m.round() && claim.holder.equals(e.from());
      claim.answered = claim.answered || answers;
    }
  }

  public void makeProgress() {
    long cutoff = context.now() - 4L * context.timing().status();
    claims.values().removeIf(claim -> claim.lastHeard < cutoff);
  }
}
