package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.leader.AcceptPhase;
import io.registrar.log.internal.consensus.leader.Coordinator;
import io.registrar.log.internal.consensus.leader.MembershipProposal;
import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.Timing;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Handles joins at the coordinator (Paxos leader): tracks learners (non-voting replicas), and
 * replaces the incarnation (disk identity) of a lost disk with the new one.
 *
 * <ol>
 *   <li>An incarnation that still responds is not replaced; the joining replica is refused. Only a
 *       reply to a heartbeat sent after the joining replica appeared counts, not a late message.
 *       The refusal is sent right after hearing the joining replica, because messages to an id that
 *       two processes use go to the process heard last.
 *   <li>An incarnation is replaced only if it has been silent for {@link Timing#silence} under this
 *       coordinator, the joining replica has nearly caught up or keeps pace, and a quorum of voters
 *       responds, not counting the old incarnation. The joining replica needs the promises of those
 *       voters before its first vote. Without such a quorum, the membership entry would stay
 *       pending, and if the old disk were brought back, it would vote for its own replacement.
 *   <li>If two incarnations of an id that is not yet in the membership were heard recently, neither
 *       is added: one may be dead, and the new quorum may depend on it.
 *   <li>A learner is admitted only after two of its status messages have arrived some time apart: a
 *       single one may have been delayed, and its sender may be dead. A live learner repeats its
 *       status.
 * </ol>
 */
public final class MemberReplacement {
  /**
   * The most learners that are tracked at once, and likewise the most empty replicas. One that is
   * silent for four status intervals is dropped, which makes room for another.
   */
  private static final int MAX_TRACKED = 64;

  /**
   * A learner's catch-up progress, measured in rounds (Ongaro's thesis, section 4.2.1): a round
   * ends when the learner has all that was chosen when the round began.
   */
  private record Learner(
      Member member,
      Position chosen,
      long firstHeard,
      long lastHeard,
      Position goal,
      long since,
      long lastRound) {
    static Learner firstHeard(Member member, Position chosen, Position end, long now) {
      return new Learner(member, chosen, now, now, end, now, Long.MAX_VALUE);
    }

    Learner updated(Position reached, Position end, long now) {
      return goal.isAfter(reached)
          ? new Learner(member, reached, firstHeard, now, goal, since, lastRound)
          : new Learner(member, reached, firstHeard, now, end, now, now - since);
    }
  }

  private record Probe(AcceptPhase under, long round, long since) {}

  private final ReplicaContext context;
  private final Coordinator coordinator;

  /** The ensemble's learners heard within four status intervals. Followers track them too. */
  private final Map<Member, Learner> learners = new TreeMap<>();

  /**
   * For each learner that claims a voter's id, when the coordinator began to wait for that voter:
   * in which of its accept phases, after which heartbeat round, and at which tick. If the voter
   * answers a later round, the learner is refused (rule 1). The silence of rule 2 counts from that
   * tick.
   */
  private final Map<Member, Probe> probes = new TreeMap<>();

  /** The tick at which each recently heard empty replica last sent its status (rule 3). */
  private final Map<Member, Long> emptyReplicas = new TreeMap<>();

  /**
   * The learner whose status has just arrived, until {@link #makeProgress} clears this field. Only
   * this learner may be refused now, because a message to a shared id goes to the process heard
   * last (rule 1).
   */
  private Optional<Member> justHeard = Optional.empty();

  /**
   * The earliest tick at which {@link #onMessage} may send another heartbeat to probe a voter whose
   * id a learner claims.
   */
  private long retryAt;

  public MemberReplacement(ReplicaContext context, Coordinator coordinator) {
    this.context = context;
    this.coordinator = coordinator;
  }

  public void onStatus(Message.Status m, Envelope e) {
    boolean ours = context.ensemble().isPresent() && context.ensemble().equals(e.ensemble());
    boolean room = learners.size() < MAX_TRACKED || learners.containsKey(e.from());
    if (ours && m.phase() == Phase.LEARNING && room) {
      context.addLearner(e.from().id());
      justHeard = Optional.of(e.from());
      Position end = context.log.chosen();
      Learner before = learners.get(e.from());
      learners.put(
          e.from(),
          before == null
              ? Learner.firstHeard(e.from(), m.chosen(), end, context.now())
              : before.updated(m.chosen(), end, context.now()));
    } else if (m.phase() == Phase.EMPTY && emptyReplicas.size() < MAX_TRACKED) {
      emptyReplicas.put(e.from(), context.now());
    }
  }

  /**
   * Sends a heartbeat right after hearing a member whose id a learner claims. Messages to a shared
   * id go to the process heard last, so heartbeats sent at other times might all reach the learner,
   * and the member would seem dead.
   */
  public void onMessage(Envelope e) {
    boolean claimed =
        probes.keySet().stream()
            .anyMatch(it -> it.id().equals(e.from().id()) && !it.equals(e.from()));
    if (claimed && context.now() >= retryAt) {
      retryAt = context.now() + context.timing().retry();
      coordinator.leading().ifPresent(AcceptPhase::heartbeat);
    }
  }

  /** The membership with the learner added, if it is alive and has caught up. */
  public Optional<Membership> add(MemberId id, Membership now, Position position) {
    boolean room = now.at(id).isEmpty() && now.voters().size() < Membership.MOST;
    return learners.values().stream()
        .filter(learner -> room && learner.member.id().equals(id) && isCaughtUp(learner))
        .filter(learner -> isOnlyIncarnation(learner.member))
        .filter(learner -> wasHeardAgain(learner, learner.firstHeard))
        .findFirst()
        .map(learner -> now.with(learner.member, position));
  }

  /** Whether no other incarnation of this id was heard recently. */
  private boolean isOnlyIncarnation(Member member) {
    return Stream.concat(learners.keySet().stream(), emptyReplicas.keySet().stream())
        .noneMatch(other -> other.id().equals(member.id()) && !other.equals(member));
  }

  /**
   * Whether the learner's latest status arrived at least a retry interval after the tick {@code
   * since} (rule 4). The gap is required because delayed messages tend to arrive in a burst.
   */
  private boolean wasHeardAgain(Learner learner, long since) {
    return learner.lastHeard - since >= context.timing().retry();
  }

  /** The last learned position of each learner. */
  public SortedMap<Member, Position> learners() {
    SortedMap<Member, Position> known = new TreeMap<>();
    learners.forEach((member, learner) -> known.put(member, learner.chosen()));
    return known;
  }

  /**
   * Whether the learner is only a few positions behind, or keeps pace. Under load, thousands of
   * entries may have been chosen since the learner sent its status. So the learner also qualifies
   * if neither its last nor its current catch-up round (see {@link Learner}) has taken longer than
   * a status interval plus a lease.
   */
  private boolean isCaughtUp(Learner learner) {
    long distance = context.log.chosen().value() - learner.chosen.value();
    long round = Math.max(learner.lastRound, context.now() - learner.since);
    return distance <= context.config.bounds().distance()
        || round <= (long) context.timing().status() + context.timing().lease();
  }

  public void makeProgress() {
    Optional<Member> heardNow = justHeard;
    justHeard = Optional.empty();
    long cutoff = context.now() - 4L * context.timing().status();
    emptyReplicas.values().removeIf(lastHeard -> lastHeard < cutoff);
    if (learners.isEmpty()) {
      probes.clear();
      return;
    }
    learners.values().removeIf(learner -> learner.lastHeard < cutoff);
    probes.keySet().retainAll(learners.keySet());
    coordinator
        .leading()
        .ifPresent(
            leading -> learners.values().forEach(it -> considerReplacement(it, leading, heardNow)));
  }

  private void considerReplacement(
      Learner learner, AcceptPhase leading, Optional<Member> heardNow) {
    Member joining = learner.member;
    Optional<Member> before = context.log.membership().at(joining.id());
    if (before.isEmpty() || before.get().equals(joining)) {
      return;
    }
    Probe probe = probes.get(joining);
    if (probe == null || probe.under != leading) {
      probe = new Probe(leading, leading.round(), context.now());
      probes.put(joining, probe);
    }
    boolean answers = leading.lastAckedRound(before.get()) > probe.round;
    if (answers && heardNow.filter(joining::equals).isPresent()) {
      refuse(joining, before.get());
      probes.put(joining, new Probe(leading, leading.round(), context.now()));
    } else if (!answers
        && context.now() - probe.since >= context.timing().silence()
        && isCaughtUp(learner)
        && wasHeardAgain(learner, probe.since)
        && leading.hasQuorumWithout(before.get())
        && !coordinator.proposals.changesMembership()) {
      coordinator.proposals.add(replace(before.get(), joining));
    }
  }

  private void refuse(Member joining, Member answering) {
    context.notice(ReplicaEvent.Notice.DUPLICATE_ID, joining.id());
    context.send(joining, new Message.NotAdmitted(joining, answering));
  }

  private MembershipProposal replace(Member before, Member joining) {
    return new MembershipProposal(
        Optional.empty(),
        (now, position) ->
            now.names(before) ? Optional.of(now.with(joining, position)) : Optional.empty(),
        () -> false);
  }
}
