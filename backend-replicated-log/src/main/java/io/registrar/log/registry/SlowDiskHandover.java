package io.registrar.log.registry;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.Succession;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.slf4j.LoggerFactory;

/**
 * Passes the lead on when this member's disk stays behind the others'. Commits do not wait for that
 * disk yet, but would once too much is unsynced. It also does so when another directory is at the
 * path of this member's, which then refuses all commits. Thread-safe.
 *
 * <p>A disk stays behind if, for 4 s at the default election timeout, it has needed more than twice
 * as long as a majority of the others, plus half an election timeout. The successor must be in
 * order, and the other healthy members must form a majority.
 */
final class SlowDiskHandover {
  /** Leading may be what makes a disk slow, as by a backup; the lead must not go round for ever. */
  private static final Duration AT_MOST_EVERY = Duration.ofMinutes(10);

  private final ThrottledLog warnings =
      new ThrottledLog(LoggerFactory.getLogger(SlowDiskHandover.class), Duration.ofMinutes(1));
  private final LogMember log;
  private final MemberReports reports;
  private final LeadershipTransfer transfer;
  private final IntPredicate refuses;
  private volatile Optional<Succession.HandOver> handOver = Optional.empty();
  private volatile Optional<Succession.HandOver> ifDisplaced = Optional.empty();
  private volatile Deadline allowed = Deadline.after(Duration.ZERO);

  /**
   * @param refuses whether the master of the member with this id is out of order
   */
  SlowDiskHandover(
      LogMember log, MemberReports reports, LeadershipTransfer transfer, IntPredicate refuses) {
    this.log = log;
    this.reports = reports;
    this.transfer = transfer;
    this.refuses = refuses;
  }

  /** Without this, nobody could stop the master before its lease is released. */
  void use(Succession.HandOver endTerm) {
    handOver = Optional.of(endTerm);
  }

  void useIfDisplaced(Succession.HandOver endTerm) {
    ifDisplaced = Optional.of(endTerm);
  }

  /** Called each second while this member holds the lease. */
  void check() {
    if (log.isDisplaced()) {
      ifDisplaced.ifPresent(this::leaveLead);
    } else if (log.diskStaysBehind()) {
      handOverForSpeed();
    }
  }

  /** Without a successor, this member keeps the lead, so that its records can still be saved. */
  private void leaveLead(Succession.HandOver endTerm) {
    if (reports.othersCouldLead(refuses)) {
      endTerm.ifLeading(() -> {});
    }
  }

  private void handOverForSpeed() {
    Optional<Succession.HandOver> endTerm = handOver.filter(it -> allowed.hasPassed());
    Optional<MemberReport> next = endTerm.flatMap(it -> reports.fastestSuccessor(refuses));
    if (endTerm.isPresent() && next.isPresent()) {
      endTerm.get().ifLeading(() -> name(next.get().id()));
    } else if (handOver.isEmpty()) {
      warn("it cannot hand over because its master runs without a LeaderElector");
    } else if (allowed.hasPassed()) {
      warn("it goes on leading because no other master is ready to");
    } else {
      warn("it does not hand over twice within ten minutes");
    }
  }

  private void name(int successor) {
    allowed = Deadline.after(AT_MOST_EVERY);
    warn("it hands over to member " + successor);
    transfer.name(new MemberId(successor));
  }

  private void warn(String what) {
    warnings.warn(
        what,
        "the disk of member {} stays behind those of the others, and {}; check that disk",
        log.status().member().id().value(),
        what);
  }
}
