package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.leader.AcceptPhase;
import io.registrar.log.internal.consensus.leader.Coordinator;
import io.registrar.log.internal.consensus.leader.MembershipProposal;
import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Delivery;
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
 *       The refusal is sent right after hearing the joining replica, because messages to a shared
 *       id go to the process heard last.
 *   <li>An incarnation is replaced only if it has been silent for {@link Timing#silence} under this
 *       coordinator, the joining replica has nearly caught up or keeps pace, and a quorum responds
 *       without it. The joining replica needs their promises before its first vote. With fewer, the
 *       entry would wait, and an old disk that is brought back would vote itself out.
 *   <li>If two incarnations of a new id were heard recently, neither is added: one may be dead, and
 *       the new quorum may depend on it.
 *   <li>A learner heard at only one moment is never admitted: the status may be old and its sender
 *       dead. A live learner repeats its status.
 * </ol>
 */
public final class MemberReplacement {
  /** Four status intervals of silence free the entry of a learner or an empty replica. */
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
   * By learner that claims a voter's id: the leadership, the latest heartbeat round and the tick at
   * which the wait for that voter began. An answer to a later round refuses the learner (rule 1),
   * and the silence of rule 2 counts from that tick.
   */
  private final Map<Member, Probe> probes = new TreeMap<>();

  /** The tick at which each recently heard empty replica last sent its status (rule 3). */
  private final Map<Member, Long> emptyReplicas = new TreeMap<>();

  /**
   * The learner whose status has just arrived, until {@link #makeProgress} takes it. No other may
   * be refused (rule 1).
   */
  private Optional<Member> justHeard = Optional.empty();

  /** The tick from which hearing a member whose id is contested causes another heartbeat. */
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
   * Probes a member whose id is contested right after hearing it. At other times the probe might
   * always be routed to the joining replica.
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

  /** The two messages must be some time apart, because delayed ones tend to arrive in a burst. */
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
   * Whether the learner is only a few positions behind, or keeps pace. Its status may be thousands
   * of entries old, so it also qualifies if neither its last nor its current round exceeds a status
   * interval plus a lease.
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
    context.notice(Delivery.Notice.DUPLICATE_ID, joining.id());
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
