package io.registrar.log.registry;

import io.registrar.internal.base.thread.Reports;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.Candidate;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageException;
import io.registrar.spi.Succession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader election through the log's lease: the coordinator is the elected master. Only one
 * candidate per process campaigns at a time; the others queue.
 */
final class LogElection implements Election, Succession, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogElection.class);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Members of another log that includes this member dial it at least every two seconds. */
  private static final Duration DISCOVERY_WINDOW = Duration.ofSeconds(4);

  private final LogMember log;
  private final OptionSpelling spelling;
  private final FirstLeadGuard firstLead;
  private final LeaderAnnouncer announcer;
  private final AddressGossip gossip;
  private final LeadershipTransfer transfer;
  private final MemberReports memberReports;
  private final SlowDiskHandover slowDisk;
  private final Deadline discoveryDeadline = Deadline.after(DISCOVERY_WINDOW);
  private final Semaphore turn = new Semaphore(1, true);
  private boolean announced;
  private volatile boolean closed;
  private volatile @Nullable LogLeadership leadership;
  private volatile OptionalLong ended = OptionalLong.empty();

  LogElection(
      LogMember log,
      FirstLeadGuard firstLead,
      RegistryStateMachine stateMachine,
      LeaderAnnouncer announcer,
      AddressGossip gossip,
      LeadershipTransfer transfer,
      MemberReports memberReports,
      OptionSpelling spelling) {
    this.log = log;
    this.spelling = spelling;
    this.firstLead = firstLead;
    this.announcer = announcer;
    this.gossip = gossip;
    this.transfer = transfer;
    this.memberReports = memberReports;
    this.slowDisk = new SlowDiskHandover(log, memberReports, transfer, this::wouldRefuse);
    log.peers().eachSecond(this::checkLeadership);
    stateMachine.onElected(this::elected);
    stateMachine.onLeaseEnded(this::leaseEnded);
    stateMachine.atEnd(this::replicaEnded);
    stateMachine.addNoteReader(announcer::onNote);
    stateMachine.addNoteReader(this::yieldToSuccessor);
  }

  /** Whether this member holds the lease, and so announces itself to other voters. */
  boolean leadsOthers() {
    return leadership != null && !LogMember.isOnlyVoter(log.status());
  }

  @Override
  public synchronized void announce(Candidate candidate) {
    announced = true;
    show(candidate);
  }

  private synchronized void showUnlessAnnounced(Candidate candidate) {
    if (!announced) {
      show(candidate);
    }
  }

  private void show(Candidate candidate) {
    gossip.setMaster(log.status().member().id(), candidate.address());
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    showUnlessAnnounced(candidate);
    boolean won = false;
    boolean hasTurn = false;
    try {
      hasTurn = awaitTurn(deadline);
      while (hasTurn && !won) {
        requireOpen();
        failIfReopeningIsDue();
        firstLead.await(() -> closed, deadline);
        awaitOthers(deadline);
        OptionalLong lease = transfer.campaign(log, deadline.leftNanos());
        if (lease.isPresent()) {
          won = true;
          return Optional.of(lead(candidate, lease.getAsLong()));
        }
        if (deadline.hasPassed()) {
          break;
        }
        log.awaitStatus(ReplicaStatus::hasEnded, POLL_NANOS);
      }
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while campaigning for leadership", e);
    } catch (ReplicaEndedException e) {
      throw closed
          ? new ClosedException("the storage was closed during a campaign", e)
          : new UnavailableException("the election is unavailable: " + e.getMessage(), e);
    } finally {
      if (hasTurn && !won) {
        turn.release();
      }
    }
  }

  private boolean awaitTurn(Deadline deadline) throws InterruptedException, ClosedException {
    do {
      requireOpen();
      long waitNanos = Math.min(deadline.leftNanos(), POLL_NANOS);
      if (turn.tryAcquire(waitNanos, TimeUnit.NANOSECONDS)) {
        return true;
      }
    } while (!deadline.hasPassed());
    return false;
  }

  private LogLeadership lead(Candidate candidate, long lease) {
    LogLeadership won = new LogLeadership(lease, log, announcer, candidate, this::leadershipEnded);
    // The lease may end concurrently. Either the ending thread sees the started leadership, or the
    // checks below see that it has ended.
    won.begin();
    leadership = won;
    if (ended.equals(OptionalLong.of(lease)) || log.status().hasEnded()) {
      won.lost();
    } else if (closed) {
      won.resign();
    }
    return won;
  }

  private void leadershipEnded() {
    leadership = null;
    turn.release();
  }

  /** Runs on the replica's thread. */
  private void leaseEnded(long lease) {
    ended = OptionalLong.of(lease);
    LogLeadership holder = leadership;
    if (holder != null && holder.lease() == lease) {
      holder.lost();
    }
  }

  private void elected(long ballot) {
    Reports.add(
        () ->
            LOG.info(
                "member {} is elected, under ballot {}",
                log.status().member().id().value(),
                ballot));
  }

  private void replicaEnded() {
    if (log.status().stopped().isPresent()) {
      // A leading master would only say that its lease was lost.
      LOG.error("{}", ReplicaReadiness.describe(log.status(), spelling));
    }
    LogLeadership holder = leadership;
    if (holder != null) {
      holder.lost();
    }
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    requireOpen();
    ReplicaReadiness.requireActive(log.status(), spelling);
    try {
      return announcer.leader(Deadline.after(timeout));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while looking up the leader", e);
    }
  }

  @Override
  public String nameSuccessor(String candidate) throws StorageException {
    requireOpen();
    ReplicaReadiness.requireActive(log.status(), spelling);
    MemberReport next = memberReports.successor(candidate, this::wouldRefuse);
    transfer.name(new MemberId(next.id()));
    return next.master().orElse("");
  }

  @Override
  public boolean leaderResigned() {
    return announcer.leaderResigned();
  }

  @Override
  public void refuseWhile(BooleanSupplier refuses) {
    gossip.refuseWhile(refuses);
  }

  @Override
  public void handOverWith(HandOver endTerm) {
    slowDisk.use(endTerm);
  }

  @Override
  public void leaveLeadWith(HandOver endTerm) {
    slowDisk.useIfDisplaced(endTerm);
  }

  /** The leader's announcements must end with its lease, even if nobody awaits that end. */
  private void checkLeadership() {
    LogLeadership holder = leadership;
    if (holder != null && holder.checkClock() > 0) {
      slowDisk.check();
    }
  }

  @Override
  public int member() {
    return log.status().member().id().value();
  }

  @Override
  public boolean wouldRefuse(int member) {
    return gossip.wouldRefuse(new MemberId(member));
  }

  /** Withdraws a running campaign if another successor is named. Runs on the replica's thread. */
  private void yieldToSuccessor(MemberId from, Bytes note) {
    if (LeaderAnnouncer.announcesLeader(note)) {
      transfer.leads(from);
    } else if (transfer.onNote(note) && leadership == null) {
      log.resign();
    }
  }

  private void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException("the storage was closed");
    }
  }

  /**
   * Delays leading a newly created single-member log until members of an existing log have had time
   * to connect. If their membership includes this member, it has lost all its data and would lead
   * an empty registry, or it was restored while they still run.
   */
  private void awaitOthers(Deadline deadline) throws StorageException, InterruptedException {
    long nanos = Math.min(discoveryDeadline.leftNanos(), deadline.leftNanos());
    if (nanos > 0 && (log.peers().noneKnownAtStart() || firstLead.isPending(deadline))) {
      ReplicaReadiness.requireActive(
          log.awaitStatus(it -> it.hasEnded() || closed, nanos), spelling);
      requireOpen();
    }
  }

  /** A candidate on a failed replica would wait forever; the storage must be reopened. */
  @Override
  public void failIfReopeningIsDue() throws ClosedException {
    ReplicaReadiness.requireNotFailed(log, spelling);
  }

  /** Releases the lease, and aborts calls that wait for the replica to become ready. */
  @Override
  public void close() {
    closed = true;
    log.wake();
    LogLeadership holder = leadership;
    if (holder != null) {
      holder.resign();
    } else {
      log.resign();
    }
    announcer.close();
  }
}
