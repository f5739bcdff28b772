package io.registrar.spring.internal.forward;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.Candidate;
import io.registrar.spi.DurationText;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spring.internal.RegistrarProperties;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a standby out of order while the leader's address accepts no TCP connection. The election
 * reports a dead leader until its lease expires, so there is a grace period. An instance that has
 * never reached a leader gets none.
 */
final class ReachMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReachMonitor.class);
  private static final Duration PERIOD = Duration.ofSeconds(2);

  /** The first checks are frequent, to have a result before a rollout checks readiness. */
  private static final Duration FIRST_PERIOD = Duration.ofMillis(100);

  /** Longer than a failover takes with default settings. */
  private static final Duration FAILOVER = Duration.ofSeconds(20);

  private static final List<String> LEASES =
      List.of("jdbc_lease", "zk_session_timeout", "log_election_timeout");

  private final ScheduledExecutorService thread = Daemons.scheduler("registrar-forward-reach");
  private final LeaderElector elector;
  private final Duration patience;

  // Confined to the thread.
  private Deadline next = Deadline.after(Duration.ZERO);
  private boolean everReached;
  private @Nullable Candidate failing;
  private Deadline excusedUntil = Deadline.after(Duration.ZERO);
  private @Nullable Watch trouble;

  /**
   * @param patience for how long one leader may be unreachable
   */
  ReachMonitor(LeaderElector elector, Duration patience) {
    this.elector = elector;
    this.patience = patience;
  }

  /** Allows for a lease that the storage's options have made longer. */
  static Duration patienceWith(RegistrarProperties given) {
    return given.storage().equals("in_memory")
        ? FAILOVER
        : LEASES.stream()
            .flatMap(name -> Stream.ofNullable(given.options().get(name)))
            .map(DurationText::parse)
            .reduce(FAILOVER, Duration::plus);
  }

  ReachMonitor start() {
    thread.scheduleWithFixedDelay(this::check, 0, FIRST_PERIOD.toNanos(), TimeUnit.NANOSECONDS);
    return this;
  }

  private void check() {
    try {
      if (elector.registrar().isPresent()) {
        everReached = true;
        forget();
      } else if (next.hasPassed()) {
        next = Deadline.after(everReached ? PERIOD : Duration.ZERO);
        elector.leader().ifPresentOrElse(this::check, this::forget);
      }
    } catch (UnavailableException e) {
      LOG.debug("cannot tell who leads, which the elector reports", e);
    } catch (RuntimeException e) {
      next = Deadline.after(FAILOVER);
      LOG.warn("could not check the way to the leader", e);
    }
  }

  private void check(Candidate leader) {
    try {
      LeaderConnections.requireReachable(LeaderAddress.of(leader));
      everReached = true;
      forget();
    } catch (UnavailableException e) {
      if (!leader.equals(failing)) {
        forget();
        failing = leader;
        excusedUntil = Deadline.after(everReached ? patience : Duration.ZERO);
      }
      if (trouble == null && excusedUntil.hasPassed()) {
        String why = "it cannot forward writes to the leader: " + e.getMessage();
        trouble = elector.outOfOrder(why);
        LOG.warn(
            "this instance is out of order: {}; check registrar.address and the firewall", why);
      }
    }
    next = Deadline.after(PERIOD);
  }

  private void forget() {
    failing = null;
    if (trouble != null) {
      trouble.close();
      trouble = null;
      LOG.info("the leader that could not be reached answers, or leads no longer");
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
