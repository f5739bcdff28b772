package io.registrar.jdbc.internal.connection;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One search for the primary among several hosts. All are probed at once, each on its own thread,
 * because a restarted old primary looks like the new one. Until the registry's server has been
 * identified, the search waits for every answer; after that, only briefly once it has a candidate.
 * A server that looks promoted is claimed only if the one that it names does not answer as the
 * primary.
 */
final class HostSearch {
  /** How long to wait for a newer primary once the known one has answered. */
  private static final Duration SUCCESSOR_WAIT = Duration.ofMillis(250);

  /** How long to wait for the primary once another server looks promoted. */
  private static final Duration PRIMARY_WAIT = Duration.ofSeconds(2);

  private final List<DatabaseAddress> hosts;
  private final HostConnector hostConnector;
  private final ServerIdentityGuard system;
  private final BlockingQueue<ProbeResult> answers = new LinkedBlockingQueue<>();
  private final Map<DatabaseAddress, HostConnector.Login> primaries = new HashMap<>();
  private final HostFailures failures;
  private boolean over;

  HostSearch(List<DatabaseAddress> hosts, HostConnector hostConnector, ServerIdentityGuard system) {
    this.hosts = hosts;
    this.hostConnector = hostConnector;
    this.system = system;
    this.failures = new HostFailures(hosts);
  }

  /** A connection, if the host is a primary, or why there is none. */
  private record ProbeResult(
      DatabaseAddress host,
      HostConnector.@Nullable Login primary,
      @Nullable SQLException failure) {}

  /**
   * A connection to the primary that the registry is on.
   *
   * @param probes when to stop waiting for hosts
   * @throws SQLException with the reason why each host was rejected
   */
  HostConnector.Login find(Deadline probes, Deadline deadline) throws SQLException {
    try {
      probeHosts(probes);
      return choose(deadline);
    } finally {
      end();
    }
  }

  private void probeHosts(Deadline deadline) throws SQLException {
    hosts.forEach(host -> startProbe(host, deadline));
    Deadline waitUntil = deadline;
    for (int left = hosts.size(); left > 0; left--) {
      ProbeResult answer = await(waitUntil.left());
      if (answer == null) {
        return;
      }
      recordResult(answer);
      HostConnector.Login primary = answer.primary();
      if (primary != null && system.isGuarding()) {
        if (primary.server().unclaimed()) {
          waitUntil = waitUntil.atMost(PRIMARY_WAIT).atMost(deadline.left().dividedBy(2));
        } else if (system.isKnown(primary.server())) {
          waitUntil = waitUntil.atMost(SUCCESSOR_WAIT).atMost(deadline.left().dividedBy(2));
        }
      }
    }
  }

  private void startProbe(DatabaseAddress host, Deadline deadline) {
    Daemons.start("registrar-jdbc-login-" + host, () -> deliver(answer(host, deadline)));
  }

  private ProbeResult answer(DatabaseAddress host, Deadline deadline) {
    try {
      HostConnector.Login found = hostConnector.connect(host, deadline);
      try {
        found.server().requirePrimary();
        return new ProbeResult(host, found, null);
      } catch (UnfitServerException e) {
        found.discard();
        return new ProbeResult(host, null, e);
      }
    } catch (SQLException | RuntimeException e) {
      return new ProbeResult(host, null, SqlFailures.sqlOf(e));
    }
  }

  private @Nullable ProbeResult await(Duration time) throws SQLException {
    try {
      return answers.poll(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while probing the hosts", "08001", e);
    }
  }

  private void recordResult(ProbeResult answer) {
    if (answer.failure() != null) {
      failures.put(answer.host(), answer.failure());
    } else if (answer.primary() != null) {
      failures.remove(answer.host());
      primaries.put(answer.host(), answer.primary());
    }
  }

  private HostConnector.Login choose(Deadline deadline) throws SQLException {
    DatabaseAddress best = hosts.get(0);
    HostConnector.Login chosen = null;
    for (DatabaseAddress host : hosts) {
      HostConnector.Login found = primaries.get(host);
      if (found != null && (chosen == null || system.prefers(found.server(), chosen.server()))) {
        best = host;
        chosen = found;
      }
    }
    if (chosen == null) {
      throw failures.all();
    }
    try {
      HostConnector.Login claimed = hostConnector.claim(chosen, deadline);
      system.require(claimed.server());
      primaries.remove(best);
      return claimed;
    } catch (UnfitServerException e) {
      failures.put(best, e);
      throw failures.all();
    }
  }

  private synchronized void deliver(ProbeResult answer) {
    if (!over) {
      answers.add(answer);
    } else if (answer.primary() != null) {
      answer.primary().discard();
    }
  }

  /** Closes the connections that were not chosen, including those that arrive later. */
  private synchronized void end() {
    over = true;
    primaries.values().forEach(HostConnector.Login::discard);
    for (ProbeResult late = answers.poll(); late != null; late = answers.poll()) {
      if (late.primary() != null) {
        late.primary().discard();
      }
    }
  }
}
