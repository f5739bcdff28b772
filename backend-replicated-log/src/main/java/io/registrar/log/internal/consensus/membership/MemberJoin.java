package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.BootstrapRecord;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.replication.Acceptor;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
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
 * Handles changes of this replica's own membership: the replica joins as a learner (non-voting
 * replica), starts voting once admitted, and stops when removed or replaced. A member with a lost
 * disk regains its vote in {@code becomeVoter}. Follows Viewstamped Replication Revisited, section
 * 4.3, except that the joining replica is a new incarnation: it keeps its member id but has a new,
 * random disk identity.
 *
 * <ol>
 *   <li>A learner votes only after an entry names its incarnation and it has learned every position
 *       through that entry.
 *   <li>After that entry is chosen, the learner asks the other voters which ballots they have
 *       promised. Before its first vote, it adopts and syncs the highest ballot that a majority of
 *       them report. Every quorum intersects that majority.
 *   <li>It votes only on positions after the entry.
 *   <li>A replica that a later membership excludes stops coordinating and votes on nothing after
 *       that entry. It keeps running while others may need it to learn the entry. Once a quorum of
 *       the new membership has reported that it has learned the entry, the replica stops and
 *       creates no new incarnation.
 * </ol>
 */
public final class MemberJoin {
  private final ReplicaContext context;
  private final Acceptor acceptor;
  private final Bootstrap bootstrap;

  /**
   * The ballot that each other voter has promised, as it reported after the entry at {@link
   * #admittedAt} was chosen (rule 2).
   */
  private final TreeMap<Member, Ballot> promises = new TreeMap<>();

  /**
   * The position of the latest membership that named this replica while it was a learner (rules 1
   * and 3); zero if there was none since this start.
   */
  private Position admittedAt = Position.ZERO;

  /**
   * The latest known membership that excludes this replica after it had been a member; empty if
   * none (rule 4).
   */
  private Optional<Membership> successor = Optional.empty();

  /**
   * The voters of {@link #successor} whose status shows that they have learned the entry with that
   * membership (rule 4).
   */
  private final Set<Member> informedVoters = new TreeSet<>();

  /**
   * The tick from which a replica whose id is not in the membership may join as a learner; 0 until
   * it first meets a voter that it could learn from.
   */
  private long joinAt;

  /** The tick at which the other voters are next asked for their promises. */
  private long retryAt;

  public MemberJoin(ReplicaContext context, Acceptor acceptor, Bootstrap bootstrap) {
    this.context = context;
    this.acceptor = acceptor;
    this.bootstrap = bootstrap;
  }

  public void onStatus(Message.Status m, Envelope e) {
    Optional<EnsembleId> theirs = e.ensemble();
    if (context.ensemble().isEmpty() && m.phase() == Phase.LEARNING && holds(theirs)) {
      // The sender is recovering a log that began with our bootstrap record, so the bootstrap
      // completed. The founder may be gone, so we cannot wait for its Begin message.
      bootstrap.activateBootstrapRecord();
    }
    if (m.phase() == Phase.VOTING && theirs.isPresent() && m.membership().isPresent()) {
      Membership membership = m.membership().get();
      if (context.ensemble().isEmpty()) {
        onFirstVoter(theirs.get(), membership, e.from());
      } else if (context.ensemble().equals(theirs)) {
        checkExclusion(membership);
        stopWhenReplaced(m, e.from());
      }
    }
  }

  private boolean holds(Optional<EnsembleId> ensemble) {
    return ensemble.isPresent() && bootstrap.held().map(BootstrapRecord::ensemble).equals(ensemble);
  }

  /**
   * Handles a voter's status while this replica has no ensemble. The replica begins to vote under
   * its bootstrap record, stops, asks for a reset, joins as a learner, or goes on waiting.
   */
  private void onFirstVoter(EnsembleId ensemble, Membership membership, Member voter) {
    boolean sameRecord = holds(Optional.of(ensemble));
    if (sameRecord && membership.names(context.self)) {
      bootstrap.activateBootstrapRecord();
    } else if (sameRecord) {
      context.stop(
          membership.at(context.self.id()).isPresent() ? StopReason.REPLACED : StopReason.REMOVED);
    } else if (membership.names(context.self)) {
      if (context.phase() != Phase.HOLDING) {
        // A membership names an incarnation only after that incarnation has synced a record of the
        // ensemble. We have no such record, so our disk was rolled back.
        context.requestReset(ReplicaEvent.ResetRequired.Cause.ROLLED_BACK);
      }
    } else if (membership.at(context.self.id()).isPresent() || mayLearnFrom(voter)) {
      join(ensemble);
    }
  }

  /**
   * Whether an empty replica outside the membership may become a learner. The replica first waits
   * for {@code timing().silence()} after it meets a voter that it could learn from. That leaves
   * time for a bootstrap, so that the empty replicas do not join a replica that began a log alone.
   */
  private boolean mayLearnFrom(Member voter) {
    boolean free = context.phase() == Phase.EMPTY || context.phase() == Phase.LEARNING;
    if (!free
        || !context.config.members().contains(voter.id())
        || bootstrap.sawEmptyDuplicateOf(voter)) {
      return false;
    }
    if (joinAt == 0) {
      joinAt = context.now() + context.timing().silence();
    }
    return context.now() >= joinAt;
  }

  private void join(EnsembleId ensemble) {
    context.setEnsemble(ensemble);
    context.enter(Phase.LEARNING);
    context.journal.write(new DurableRecord.Joined(context.ensemble()));
  }

  /**
   * Handles a message from another ensemble. Stops this replica if the message shows that the other
   * members did not join this replica's ensemble: either this replica bootstrapped alone and the
   * other ensemble lists its id, or a member of its bootstrap record votes in the other ensemble.
   * An ensemble with one voter proves nothing, because any member can found one, even after ours
   * has begun.
   */
  public void onForeign(Message message, Envelope e) {
    context.notice(ReplicaEvent.Notice.FOREIGN, e.from().id());
    if (message instanceof Message.Status status
        && status.phase() == Phase.VOTING
        && status.membership().filter(theirs -> theirs.voters().size() > 1).isPresent()) {
      boolean named =
          status.membership().flatMap(theirs -> theirs.at(context.self.id())).isPresent();
      boolean stray = isAlone() && named;
      // A member that votes in another ensemble has given up our bootstrap record. If our log has
      // no chosen entry yet, no quorum has begun to vote under that record, and none ever will.
      boolean left =
          bootstrap.begun().filter(it -> it.membership().names(e.from())).isPresent()
              && context.log.chosen().equals(Position.ZERO);
      if (stray || left) {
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
    checkExclusion(context.log.membership());
    if (context.phase() == Phase.LEARNING && context.log.membership().names(context.self)) {
      becomeVoter(context.log.membership());
    }
  }

  /** Records a later membership that excludes this replica. */
  private void checkExclusion(Membership membership) {
    Position known = context.log.exists() ? context.log.membership().since() : Position.ZERO;
    boolean wasMember =
        acceptor.votesAfter().isPresent()
            || context.log.exists() && context.log.membership().names(context.self);
    boolean later =
        !known.isAfter(membership.since())
            && successor.filter(is -> !membership.since().isAfter(is.since())).isEmpty();
    if (wasMember && later && !membership.names(context.self)) {
      successor = Optional.of(membership);
      informedVoters.clear();
    }
  }

  private void stopWhenReplaced(Message.Status m, Member from) {
    boolean knows =
        successor.filter(is -> is.names(from) && !is.since().isAfter(m.chosen())).isPresent();
    if (knows
        && informedVoters.add(from)
        && informedVoters.size() >= successor.orElseThrow().quorum()) {
      boolean replaced = successor.orElseThrow().at(context.self.id()).isPresent();
      context.stop(replaced ? StopReason.REPLACED : StopReason.REMOVED);
    }
  }

  /**
   * Whether the previous membership lacked this replica's id, so that no earlier incarnation with
   * that id can have granted a lease.
   */
  private boolean isNewMemberId() {
    return context
        .log
        .rules()
        .previousMembership()
        .filter(is -> is.at(context.self.id()).isEmpty())
        .isPresent();
  }

  private void becomeVoter(Membership membership) {
    if (!membership.since().equals(admittedAt)) {
      admittedAt = membership.since();
      promises.clear();
      retryAt = context.now();
    }
    List<Member> others =
        membership.members().stream().filter(member -> !member.equals(context.self)).toList();
    if (promises.size() > others.size() / 2) {
      Ballot highest = promises.values().stream().reduce(Ballot.NONE, Ballot::max);
      acceptor.admit(admittedAt, highest);
      if (isNewMemberId()) {
        acceptor.lease().grant(highest.proposer(), context.now());
      } else {
        acceptor.lease().block(context.now());
      }
    } else if (context.now() >= retryAt) {
      retryAt = context.now() + context.timing().retry();
      others.forEach(member -> context.send(member, new Message.AskPromise(admittedAt)));
    }
  }
}
