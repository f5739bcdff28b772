package io.registrar.jdbc;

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
 * One search for the primary among several hosts. Each is asked on a thread of its own, so that one
 * that is silent takes no time from the others. Where nothing is known yet of the registry's
 * server, all are heard, for an old primary that has come back answers as the new one does; later,
 * the first that is known to be right will do.
 */
final class HostSearch {
  /** How long a host is waited for before the next one in the order is asked as well. */
  private static final Duration HEAD_START = Duration.ofMillis(250);

  private final List<DatabaseAddress> hosts;
  private final HostConnector hostConnector;
  private final ServerIdentityGuard system;
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
  private final Map<DatabaseAddress, HostConnector.LoggedIn> primaries = new HashMap<>();
  private final HostFailures failures;
  private boolean over;

  HostSearch(List<DatabaseAddress> hosts, HostConnector hostConnector, ServerIdentityGuard system) {
    this.hosts = hosts;
    this.hostConnector = hostConnector;
    this.system = system;
    this.failures = new HostFailures(hosts);
  }

  /** A connection, if the host is a primary, or why there is none. */
  private record Answer(
      DatabaseAddress host,
      HostConnector.@Nullable LoggedIn primary,
      @Nullable SQLException failure) {}

  /**
   * A connection to the primary that the registry is on.
   *
   * @throws SQLException saying of each host why it is none
   */
  HostConnector.LoggedIn find(Deadline deadline) throws SQLException {
    try {
      hear(deadline);
      return choose();
    } finally {
      end();
    }
  }

  /** Until one is known to be right, all have answered, or the time is over. */
  private void hear(Deadline deadline) throws SQLException {
    Duration headStart = system.isGuarding() ? HEAD_START : Duration.ZERO;
    int asked = 0;
    int heard = 0;
    boolean settled = false;
    while (!settled && heard < hosts.size()) {
      if (asked < hosts.size()) {
        ask(hosts.get(asked++), deadline);
      }
      boolean all = asked == hosts.size();
      Answer answer = await(all ? deadline.left() : headStart);
      if (answer != null) {
        heard++;
        settled = recordFailure(answer);
      } else {
        settled = all;
      }
    }
  }

  private void ask(DatabaseAddress host, Deadline deadline) {
    Thread thread =
        new Thread(() -> deliver(answer(host, deadline)), "registrar-jdbc-login-" + host);
    thread.setDaemon(true);
    thread.start();
  }

  private Answer answer(DatabaseAddress host, Deadline deadline) {
    try {
      HostConnector.LoggedIn found = hostConnector.connect(host, deadline);
      try {
        found.server().requirePrimary();
        return new Answer(host, found, null);
      } catch (UnfitServerException e) {
        found.leave();
        return new Answer(host, null, e);
      }
    } catch (SQLException | RuntimeException e) {
      return new Answer(host, null, SqlFailures.sqlOf(e));
    }
  }

  private @Nullable Answer await(Duration time) throws SQLException {
    try {
      return answers.poll(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while the hosts were asked", "08001", e);
    }
  }

  /** Whether no other answer is needed. */
  private boolean recordFailure(Answer answer) {
    HostConnector.LoggedIn primary = answer.primary();
    if (answer.failure() != null) {
      failures.put(answer.host(), answer.failure());
    }
    if (primary == null) {
      return false;
    }
    failures.remove(answer.host());
    primaries.put(answer.host(), primary);
    return system.isKnown(primary.server());
  }

  private HostConnector.LoggedIn choose() throws SQLException {
    DatabaseAddress best = hosts.get(0);
    HostConnector.LoggedIn chosen = null;
    for (DatabaseAddress host : hosts) {
      HostConnector.LoggedIn found = primaries.get(host);
      if (found != null && (chosen == null || system.prefers(found.server(), chosen.server()))) {
        best = host;
        chosen = found;
      }
    }
    if (chosen == null) {
      throw failures.all();
    }
    try {
      system.require(chosen.server());
      primaries.remove(best);
      return chosen;
    } catch (UnfitServerException e) {
      failures.put(best, e);
      throw failures.all();
    }
  }

  private synchronized void deliver(Answer answer) {
    if (!over) {
      answers.add(answer);
    } else if (answer.primary() != null) {
      answer.primary().leave();
    }
  }

  /** Takes leave of whoever was not chosen, or answers later. */
  private synchronized void end() {
    over = true;
    primaries.values().forEach(HostConnector.LoggedIn::leave);
    for (Answer late = answers.poll(); late != null; late = answers.poll()) {
      if (late.primary() != null) {
        late.primary().leave();
      }
    }
  }
}
