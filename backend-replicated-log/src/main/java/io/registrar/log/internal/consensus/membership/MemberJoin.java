package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.BootstrapRecord;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.replication.Acceptor;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How a replica finds its place, and loses it: joining as a learner, beginning to vote once it is
 * admitted, noticing that it was replaced (Viewstamped Replication Revisited, section 4.3, is the
 * model; unlike there, the joining replica is a new incarnation).
 *
 * <ol>
 *   <li>A learner votes only after an entry names its incarnation, and it has learned every
 *       position through that entry.
 *   <li>Before its first vote it adopts the highest promise of a majority of the other voters, read
 *       after that entry was chosen, and syncs it. Any quorum of the membership has a voter in
 *       common with that majority.
 *   <li>It votes only on positions after the entry.
 *   <li>A replica that has lost its place to a later membership coordinates nothing more and votes
 *       on nothing after it. It stays as long as somebody might need it to learn of that: when a
 *       quorum of the new membership has shown that it knows, it stops, and draws no other
 *       incarnation.
 * </ol>
 */
public final class MemberJoin {
  private final ReplicaContext context;
  private final Acceptor acceptor;
  private final Bootstrap bootstrap;
  private final TreeMap<Member, Ballot> promises = new TreeMap<>();
  private Position admittedAt = Position.ZERO;
  private Optional<Membership> successor = Optional.empty();
  private final Set<Member> knowing = new TreeSet<>();
  private long patientUntil;
  private long again;

  public MemberJoin(ReplicaContext context, Acceptor acceptor, Bootstrap bootstrap) {
    this.context = context;
    this.acceptor = acceptor;
    this.bootstrap = bootstrap;
  }

  public void onStatus(Message.Status m, Envelope e) {
    Optional<EnsembleId> theirs = e.ensemble();
    if (context.ensemble().isEmpty() && m.phase() == Phase.LEARNING && holds(theirs)) {
      // It has lost a log that had begun; who began it may not be there to say so.
      bootstrap.beginHeld();
    }
    if (m.phase() == Phase.VOTING && theirs.isPresent() && m.membership().isPresent()) {
      Membership membership = m.membership().get();
      if (context.ensemble().isEmpty()) {
        meet(theirs.get(), membership, e.from());
      } else if (context.ensemble().equals(theirs)) {
        checkPlace(membership);
        stopWhenReplaced(m, e.from());
      }
    }
  }

  private boolean holds(Optional<EnsembleId> ensemble) {
    return ensemble.isPresent() && bootstrap.held().map(BootstrapRecord::ensemble).equals(ensemble);
  }

  /** The first voter that a replica without an ensemble meets. */
  private void meet(EnsembleId ensemble, Membership membership, Member voter) {
    boolean sameRecord = holds(Optional.of(ensemble));
    if (sameRecord && membership.names(context.self)) {
      bootstrap.beginHeld();
    } else if (sameRecord) {
      context.stop(
          membership.at(context.self.id()).isPresent() ? StopReason.REPLACED : StopReason.REMOVED);
    } else if (membership.names(context.self)) {
      if (context.phase() != Phase.HOLDING) {
        // An incarnation is named only after it has synced a record of its ensemble.
        context.startAnew(Delivery.StartAnew.Cause.SET_BACK);
      }
    } else if (membership.at(context.self.id()).isPresent() || mayLearnFrom(voter)) {
      join(ensemble);
    }
  }

  /**
   * Whether an empty replica that is not named becomes a learner, to be added: not while it may
   * still be founded, lest one stray replica that founded alone draws the others after it.
   */
  private boolean mayLearnFrom(Member voter) {
    boolean free = context.phase() == Phase.EMPTY || context.phase() == Phase.LEARNING;
    if (!free
        || !context.config.members().contains(voter.id())
        || bootstrap.sawEmptyBeside(voter)) {
      return false;
    }
    if (patientUntil == 0) {
      patientUntil = context.now() + context.timing().silence();
    }
    return context.now() >= patientUntil;
  }

  private void join(EnsembleId ensemble) {
    context.belongTo(ensemble);
    context.enter(Phase.LEARNING);
    context.journal.write(new DurableRecord.Joined(context.ensemble()));
  }

  /** Another ensemble reaches this replica, whose own one may have come to nothing. */
  public void onForeign(Message message, Envelope e) {
    context.notice(Delivery.Notice.FOREIGN, e.from().id());
    if (message instanceof Message.Status status && status.phase() == Phase.VOTING) {
      boolean named =
          status.membership().flatMap(theirs -> theirs.at(context.self.id())).isPresent();
      boolean nobodyElse = isAlone() && named;
      // Whoever votes elsewhere has left the record that names it. Where nothing has been chosen
      // yet, no quorum of that record has begun, or ever will.
      boolean left =
          bootstrap.begun().filter(it -> it.membership().names(e.from())).isPresent()
              && context.log.chosen().equals(Position.ZERO);
      if (nobodyElse || left) {
        context.stop(StopReason.FOUNDED_ALONE);
      }
    }
  }

  private boolean isAlone() {
    return context.log.exists()
        && context.log.membership().voters().size() == 1
        && bootstrap.begun().filter(it -> it.membership().voters().size() == 1).isPresent();
  }

  public void onNotAdmitted(Message.NotAdmitted m, Envelope e) {
    boolean waiting = context.phase() == Phase.LEARNING && m.refused().equals(context.self);
    boolean voter = context.log.exists() && context.log.membership().names(e.from());
    boolean named = voter && context.log.membership().names(context.self);
    if (waiting && voter && !named && !m.answering().equals(context.self)) {
      context.stop(StopReason.NOT_ADMITTED);
    }
  }

  public void onPromiseIs(Message.PromiseIs m, Envelope e) {
    boolean voter = context.log.exists() && context.log.membership().names(e.from());
    if (voter && m.after().equals(admittedAt) && !e.from().equals(context.self)) {
      promises.put(e.from(), m.promised());
    }
  }

  public void makeProgress() {
    if (!context.log.exists()) {
      return;
    }
    checkPlace(context.log.membership());
    if (context.phase() == Phase.LEARNING && context.log.membership().names(context.self)) {
      becomeVoter(context.log.membership());
    }
  }

  /** Notes a later membership in which this replica has lost its place. */
  private void checkPlace(Membership membership) {
    Position known = context.log.exists() ? context.log.membership().since() : Position.ZERO;
    boolean hadPlace =
        acceptor.votesAfter().isPresent()
            || context.log.exists() && context.log.membership().names(context.self);
    boolean later =
        !known.isAfter(membership.since())
            && successor.filter(is -> !membership.since().isAfter(is.since())).isEmpty();
    if (hadPlace && later && !membership.names(context.self)) {
      successor = Optional.of(membership);
      knowing.clear();
    }
  }

  private void stopWhenReplaced(Message.Status m, Member from) {
    boolean knows =
        successor.filter(is -> is.names(from) && !is.since().isAfter(m.chosen())).isPresent();
    if (knows && knowing.add(from) && knowing.size() >= successor.orElseThrow().quorum()) {
      boolean filled = successor.orElseThrow().at(context.self.id()).isPresent();
      context.stop(filled ? StopReason.REPLACED : StopReason.REMOVED);
    }
  }

  /** Whether nobody filled this place before: no lease rests on what its last holder granted. */
  private boolean isGrowth() {
    return context
        .log
        .rules()
        .before()
        .filter(is -> is.at(context.self.id()).isEmpty())
        .isPresent();
  }

  private void becomeVoter(Membership membership) {
    if (!membership.since().equals(admittedAt)) {
      admittedAt = membership.since();
      promises.clear();
      again = context.now();
    }
    List<Member> others =
        membership.members().stream().filter(member -> !member.equals(context.self)).toList();
    if (promises.size() > others.size() / 2) {
      Ballot highest = promises.values().stream().reduce(Ballot.NONE, Ballot::max);
      acceptor.admit(admittedAt, highest);
      if (isGrowth()) {
        acceptor.lease().grant(highest.proposer(), context.now());
      } else {
        acceptor.lease().block(context.now());
      }
    } else if (context.now() >= again) {
      again = context.now() + context.timing().retry();
      others.forEach(member -> context.send(member, new Message.AskPromise(admittedAt)));
    }
  }
}
