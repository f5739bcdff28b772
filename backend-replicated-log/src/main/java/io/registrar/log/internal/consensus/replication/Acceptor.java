package io.registrar.log.internal.consensus.replication;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.message.Message.Abstained;
import io.registrar.log.internal.consensus.message.Message.Abstained.Reason;
import io.registrar.log.internal.consensus.message.Message.Following;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Paxos acceptor (Paxos Made Simple, section 2.2, with one promise for all later positions as
 * in section 3).
 *
 * <ol>
 *   <li>The promise never decreases, and is synced before it is reported.
 *   <li>Nothing is accepted below the promise, and an accept raises the promise to its ballot.
 *       Otherwise a late accept could overwrite a chosen value.
 *   <li>It votes on a position only after learning all earlier ones, and only beyond the position
 *       at which this incarnation (disk identity) was admitted.
 *   <li>It never votes again on a learned position.
 *   <li>Every prepare and accept gets a reply, if only an abstention. A repeated prepare may be
 *       answered by the promise that is still under way.
 *   <li>A lease is granted ahead of the disk. No grant is stored: a restart waits one out instead.
 * </ol>
 */
public final class Acceptor {
  /** What a thin link carries in a tick. */
  private static final int BYTES_A_TICK = 16 << 10;

  private final ReplicaContext context;
  private final GrantedLease lease;

  /**
   * The highest ballot that was promised, accepted, or adopted on admission (rules 1 and 2). It may
   * not be synced yet.
   */
  private Ballot promised = Ballot.NONE;

  /**
   * The position after which this incarnation votes (rule 3): zero after a bootstrap, and null
   * until it is admitted.
   */
  private @Nullable Position votesAfter;

  /**
   * The last promise sent, if its entry is so large that a slow link needs a tick to carry it;
   * otherwise null.
   */
  private Message.@Nullable Promise lastPromise;

  /** The tick before which {@link #lastPromise} is not repeated (rule 5). */
  private long promiseAgainAt;

  public Acceptor(ReplicaContext context) {
    this.context = context;
    this.lease = new GrantedLease(context.timing());
  }

  public void restore(Ballot promise, Optional<Position> after) {
    promised = promise;
    votesAfter = after.orElse(null);
  }

  public Ballot promised() {
    return promised;
  }

  public Optional<Position> votesAfter() {
    return Optional.ofNullable(votesAfter);
  }

  public GrantedLease lease() {
    return lease;
  }

  /** Whether this replica votes at a position: it was admitted before it, and not removed. */
  public boolean votesAt(Position position) {
    boolean admitted = votesAfter != null && position.isAfter(votesAfter) && context.log.exists();
    return admitted
        && (context.log.next().isAfter(position) || context.log.membership().names(context.self));
  }

  /** Begins to vote after a position, having adopted a promise. */
  public void admit(Position after, Ballot adopted) {
    promised = Ballot.max(promised, adopted);
    votesAfter = after;
    context.journal.write(new DurableRecord.VotesAfter(after, promised));
    context.enter(Phase.VOTING);
  }

  /** Starts voting from the first position, after bootstrap. */
  public void startVotingAfterBootstrap() {
    votesAfter = Position.ZERO;
    context.enter(Phase.VOTING);
  }

  public void onPrepare(Message.Prepare m, Envelope e) {
    Optional<Reason> rejectionReason = rejectionReason(e.from(), m.ballot(), m.position());
    boolean campaign = m.takeover() == Message.Takeover.AFTER_LEASE;
    if (rejectionReason.isEmpty() && campaign && !lease.isFreeFor(e.from(), context.now())) {
      rejectionReason = Optional.of(Reason.LEASED);
    }
    if (rejectionReason.isPresent()) {
      abstain(e, m.ballot(), m.position(), rejectionReason.get());
    } else if (promised.beats(m.ballot())) {
      context.send(e.from(), new Message.Rejected(m.ballot(), promised));
    } else {
      raise(m.ballot());
      if (campaign) {
        lease.grant(e.from(), context.now());
      }
      Optional<Vote> accepted =
          context.log.next().equals(m.position()) ? context.log.accepted() : Optional.empty();
      promise(
          e.from(), new Message.Promise(m.ballot(), m.position(), context.log.chosen(), accepted));
    }
  }

  /** A promise that reports a large entry is not repeated while it may still be on a thin link. */
  private void promise(Member to, Message.Promise promise) {
    if (context.now() >= promiseAgainAt || !promise.equals(lastPromise)) {
      int bytes = promise.accepted().map(vote -> vote.entry().content().encodedSize()).orElse(0);
      lastPromise = bytes < BYTES_A_TICK ? null : promise;
      promiseAgainAt = context.now() + bytes / BYTES_A_TICK;
      context.send(to, promise);
    }
  }

  public void onAccept(Message.Accept m, Envelope e) {
    Optional<Reason> rejectionReason = rejectionReason(e.from(), m.ballot(), m.position());
    if (rejectionReason.isPresent()) {
      abstain(e, m.ballot(), m.position(), rejectionReason.get());
      return;
    }
    if (promised.beats(m.ballot())) {
      context.send(e.from(), new Message.Rejected(m.ballot(), promised));
      return;
    }
    m.previous().ifPresent(tag -> context.log.learnTagged(m.position().previous(), tag));
    if (m.position().isAfter(context.log.next())) {
      raise(m.ballot());
      abstain(e, m.ballot(), m.position(), Reason.BEHIND);
    } else if (context.log.next().isAfter(m.position())) {
      raise(m.ballot());
      abstain(e, m.ballot(), m.position(), Reason.CHOSEN);
    } else if (context.journal.isBacklogFull()) {
      raise(m.ballot());
      abstain(e, m.ballot(), m.position(), Reason.BEHIND);
    } else {
      accept(new Vote(m.ballot(), m.entry()));
      context.send(e.from(), new Message.Accepted(m.ballot(), m.position()));
    }
  }

  private void accept(Vote vote) {
    boolean duplicate =
        context.log.accepted().filter(held -> held.ballot().equals(vote.ballot())).isPresent();
    if (!duplicate) {
      promised = vote.ballot();
      context.log.accept(vote);
    }
  }

  private void raise(Ballot ballot) {
    if (ballot.beats(promised)) {
      promised = ballot;
      context.journal.write(new DurableRecord.Promised(ballot));
    }
  }

  private Optional<Reason> rejectionReason(Member sender, Ballot ballot, Position position) {
    if (!votesAt(position)) {
      return Optional.of(Reason.LEARNER);
    }
    boolean named = position.isAfter(context.log.next()) || context.log.membership().names(sender);
    return named && ballot.proposer().equals(sender)
        ? Optional.empty()
        : Optional.of(Reason.NOT_A_MEMBER);
  }

  private void abstain(Envelope e, Ballot ballot, Position position, Reason reason) {
    context.send(e.from(), new Abstained(ballot, position, context.log.chosen(), reason));
  }

  public void onHeartbeat(Message.Heartbeat m, Envelope e) {
    if (rejectionReason(e.from(), m.ballot(), context.log.next()).isPresent()) {
      return;
    }
    if (promised.beats(m.ballot())) {
      context.send(e.from(), new Message.Rejected(m.ballot(), promised));
      return;
    }
    boolean granted =
        m.lease() == Message.Heartbeat.Lease.ASKED && lease.isFreeFor(e.from(), context.now());
    if (granted) {
      lease.grant(e.from(), context.now());
      lease.answered(m);
    }
    Following.Lease answer = granted ? Following.Lease.GRANTED : Following.Lease.WITHHELD;
    context.sendAhead(
        e.from().id(), new Following(m.ballot(), m.round(), context.log.chosen(), answer));
  }

  public void onPreVote(Message.PreVote m, Envelope e) {
    if (votesAt(context.log.next()) && lease.isFreeFor(e.from(), context.now())) {
      context.sendAhead(e.from().id(), new Message.PreVoteGranted(m.round()));
    }
  }

  public void onResigned(Message.Resigned m, Envelope e) {
    lease.release(e.from(), m);
  }

  public void onAskEnd(Message.AskEnd m, Envelope e) {
    if (votesAt(m.position())) {
      context.send(e.from(), new Message.EndIs(m.round(), m.position(), context.log.end()));
    }
  }

  /** Reports the promise to a learner whose admission has been chosen. */
  public void onAskPromise(Message.AskPromise m, Envelope e) {
    if (votesAt(m.after().next())) {
      context.send(e.from(), new Message.PromiseIs(m.after(), promised));
    }
  }
}
