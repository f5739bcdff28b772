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
 * The coordinator's side of autorecovery: puts the new incarnation of a lost disk into the place of
 * the old one.
 *
 * <ol>
 *   <li>An incarnation that still answers is not replaced: the joining replica is refused. Only an
 *       answer to a heartbeat sent after the joining replica was met says so; a late message does
 *       not. It is told when it has just been heard: two processes have one number, and what is
 *       sent to it goes to the one that was heard last.
 *   <li>One is replaced only when it has been silent for {@link Timing#silence} under this
 *       coordinator, and the joining replica has nearly caught up, or keeps pace; and only while a
 *       majority of the other voters answers, whose promises the joining replica needs before its
 *       first vote.
 *   <li>Of two incarnations of a new place that were both heard of late, one may be gone, and none
 *       is added: a member that is gone may be the one that the new quorum lacks.
 *   <li>Nobody is given a place who was heard at one moment alone: a status may be very late, and
 *       its sender gone since. Who is there says so again and again.
 * </ol>
 */
public final class MemberReplacement {
  private static final int MOST = 64;

  /**
   * A learner as it was last heard, in rounds (Ongaro's thesis, section 4.2.1): a round ends when
   * the learner has all that was chosen when the round began.
   */
  private record Learner(
      Member member,
      Position chosen,
      long met,
      long heard,
      Position goal,
      long since,
      long lastRound) {
    static Learner met(Member member, Position chosen, Position end, long now) {
      return new Learner(member, chosen, now, now, end, now, Long.MAX_VALUE);
    }

    Learner heard(Position reached, Position end, long now) {
      return goal.isAfter(reached)
          ? new Learner(member, reached, met, now, goal, since, lastRound)
          : new Learner(member, reached, met, now, end, now, now - since);
    }
  }

  private record Watch(AcceptPhase under, long round, long since) {}

  private final ReplicaContext context;
  private final Coordinator coordinator;
  private final Map<Member, Learner> learners = new TreeMap<>();
  private final Map<Member, Watch> watches = new TreeMap<>();
  private final Map<Member, Long> empties = new TreeMap<>();
  private Optional<Member> speaking = Optional.empty();
  private long askAgain;

  public MemberReplacement(ReplicaContext context, Coordinator coordinator) {
    this.context = context;
    this.coordinator = coordinator;
  }

  public void onStatus(Message.Status m, Envelope e) {
    boolean ours = context.ensemble().isPresent() && context.ensemble().equals(e.ensemble());
    boolean room = learners.size() < MOST || learners.containsKey(e.from());
    if (ours && m.phase() == Phase.LEARNING && room) {
      context.welcome(e.from().id());
      speaking = Optional.of(e.from());
      Position end = context.log.chosen();
      Learner before = learners.get(e.from());
      learners.put(
          e.from(),
          before == null
              ? Learner.met(e.from(), m.chosen(), end, context.now())
              : before.heard(m.chosen(), end, context.now()));
    } else if (m.phase() == Phase.EMPTY && empties.size() < MOST) {
      empties.put(e.from(), context.now());
    }
  }

  /**
   * Whose place is claimed is asked whether it is there, when it has just been heard: otherwise the
   * question may go to the joining replica, each time.
   */
  public void heard(Envelope e) {
    boolean claimed =
        watches.keySet().stream()
            .anyMatch(it -> it.id().equals(e.from().id()) && !it.equals(e.from()));
    if (claimed && context.now() >= askAgain) {
      askAgain = context.now() + context.timing().retry();
      coordinator.leading().ifPresent(AcceptPhase::heartbeat);
    }
  }

  /** The membership with a learner added, if it is there and has caught up. */
  public Optional<Membership> add(MemberId id, Membership now, Position position) {
    boolean room = now.at(id).isEmpty() && now.voters().size() < Membership.MOST;
    return learners.values().stream()
        .filter(learner -> room && learner.member.id().equals(id) && isNear(learner))
        .filter(learner -> isAlone(learner.member))
        .filter(learner -> wasHeardAgain(learner, learner.met))
        .findFirst()
        .map(learner -> now.with(learner.member, position));
  }

  /** Whether no other incarnation of the place was heard of late. */
  private boolean isAlone(Member member) {
    return Stream.concat(learners.keySet().stream(), empties.keySet().stream())
        .noneMatch(other -> other.id().equals(member.id()) && !other.equals(member));
  }

  /** Messages that were held up together come together: that is one moment, or nearly. */
  private boolean wasHeardAgain(Learner learner, long since) {
    return learner.heard - since >= context.timing().retry();
  }

  /** Who learns, and how far. */
  public SortedMap<Member, Position> learners() {
    SortedMap<Member, Position> known = new TreeMap<>();
    learners.forEach((member, learner) -> known.put(member, learner.chosen()));
    return known;
  }

  /**
   * Whether the learner is but a few positions behind, or keeps pace: what it says of itself is as
   * old as its status, and thousands may have been chosen since. Its last round, and the present
   * one so far, must then be shorter than a status and a lease.
   */
  private boolean isNear(Learner learner) {
    long distance = context.log.chosen().value() - learner.chosen.value();
    long round = Math.max(learner.lastRound, context.now() - learner.since);
    return distance <= context.config.bounds().distance()
        || round <= (long) context.timing().status() + context.timing().lease();
  }

  public void makeProgress() {
    Optional<Member> heardNow = speaking;
    speaking = Optional.empty();
    long quiet = context.now() - 4L * context.timing().status();
    empties.values().removeIf(heard -> heard < quiet);
    if (learners.isEmpty()) {
      watches.clear();
      return;
    }
    learners.values().removeIf(learner -> learner.heard < quiet);
    watches.keySet().retainAll(learners.keySet());
    coordinator
        .leading()
        .ifPresent(leading -> learners.values().forEach(it -> judge(it, leading, heardNow)));
  }

  private void judge(Learner learner, AcceptPhase leading, Optional<Member> heardNow) {
    Member memberJoin = learner.member;
    Optional<Member> before = context.log.membership().at(memberJoin.id());
    if (before.isEmpty() || before.get().equals(memberJoin)) {
      return;
    }
    Watch watch = watches.get(memberJoin);
    if (watch == null || watch.under != leading) {
      watch = new Watch(leading, leading.round(), context.now());
      watches.put(memberJoin, watch);
    }
    boolean answers = leading.followed(before.get()) > watch.round;
    if (answers && heardNow.filter(memberJoin::equals).isPresent()) {
      refuse(memberJoin, before.get());
      watches.put(memberJoin, new Watch(leading, leading.round(), context.now()));
    } else if (!answers
        && context.now() - watch.since >= context.timing().silence()
        && isNear(learner)
        && wasHeardAgain(learner, watch.since)
        && leading.hasQuorumWithout(before.get())
        && !coordinator.proposals.changesMembership()) {
      coordinator.proposals.add(replace(before.get(), memberJoin));
    }
  }

  private void refuse(Member memberJoin, Member answering) {
    context.notice(Delivery.Notice.TWIN, memberJoin.id());
    context.send(memberJoin, new Message.NotAdmitted(memberJoin, answering));
  }

  private MembershipProposal replace(Member before, Member memberJoin) {
    return new MembershipProposal(
        Optional.empty(),
        (now, position) ->
            now.names(before) ? Optional.of(now.with(memberJoin, position)) : Optional.empty(),
        () -> false);
  }
}
