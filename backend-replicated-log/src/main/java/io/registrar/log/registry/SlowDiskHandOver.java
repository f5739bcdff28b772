package io.registrar.log.registry;

import io.registrar.internal.ThrottledLog;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.MembershipAdmin.MemberReport;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.slf4j.LoggerFactory;

/**
 * Passes the lead on when this member's disk stays behind the others'. Commits do not wait for that
 * disk yet, but would once too much is unsynced. Thread-safe.
 */
final class SlowDiskHandOver {
  private final ThrottledLog warnings =
      new ThrottledLog(LoggerFactory.getLogger(SlowDiskHandOver.class), Duration.ofMinutes(1));
  private final LogMember log;
  private final MemberReports reports;
  private final LeadershipTransfer transfer;
  private final IntPredicate refuses;
  private volatile Optional<Runnable> handOver = Optional.empty();

  /**
   * @param refuses whether the master of the member with this id is out of order
   */
  SlowDiskHandOver(
      LogMember log, MemberReports reports, LeadershipTransfer transfer, IntPredicate refuses) {
    this.log = log;
    this.reports = reports;
    this.transfer = transfer;
    this.refuses = refuses;
  }

  /** Without this, nobody could stop the master before its lease is released. */
  void use(Runnable endTerm) {
    handOver = Optional.of(endTerm);
  }

  /** Called each second while this member holds the lease. */
  void check() {
    if (!log.diskStaysBehind()) {
      return;
    }
    Optional<Runnable> endTerm = handOver;
    Optional<MemberReport> next = endTerm.flatMap(it -> reports.fastestSuccessor(refuses));
    warnings.warn(
        next.isPresent(),
        "the disk of member {} stays behind those of the others, and {}; check that disk",
        log.status().member().id().value(),
        next.map(it -> "it hands over to member " + it.id())
            .orElse("it goes on leading because no other master is ready to"));
    if (endTerm.isPresent() && next.isPresent()) {
      transfer.name(new MemberId(next.get().id()));
      endTerm.get().run();
    }
  }
}
