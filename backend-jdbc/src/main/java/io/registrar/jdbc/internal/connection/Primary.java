package io.registrar.jdbc.internal.connection;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Connects to the primary that the registry is on, whichever of the hosts that is now. May be used
 * by any thread.
 */
final class Primary {
  /** The share of the timeout spent waiting for all hosts to respond, since one may be silent. */
  private static final int SEARCH_PERCENT = 50;

  private final JdbcSettings settings;
  private final HostConnector hostConnector;
  private final ServerIdentityGuard system;
  private final Map<Connection, ServerState> servers =
      Collections.synchronizedMap(new WeakHashMap<>());

  Primary(JdbcSettings settings, HostConnector hostConnector, ServerIdentityGuard system) {
    this.settings = settings;
    this.hostConnector = hostConnector;
    this.system = system;
  }

  /**
   * A new connection.
   *
   * @throws UnfitServerException if a server answers, but must not be used
   */
  HostConnector.Login connect(Deadline deadline) throws SQLException {
    List<DatabaseAddress> hosts = settings.address().hosts();
    HostConnector.Login found =
        hosts.size() == 1 ? only(hosts.get(0), deadline) : oneOf(hosts, deadline);
    hostConnector.syncRecovered(found, deadline);
    servers.put(found.connection(), found.server());
    return found;
  }

  private HostConnector.Login only(DatabaseAddress host, Deadline deadline) throws SQLException {
    Deadline login = deadline.atMost(settings.connectTimeout());
    HostConnector.Login found = hostConnector.claim(hostConnector.connect(host, login), deadline);
    try {
      system.require(found.server());
      return found;
    } catch (UnfitServerException e) {
      found.discard();
      throw e;
    }
  }

  private HostConnector.Login oneOf(List<DatabaseAddress> hosts, Deadline deadline)
      throws SQLException {
    Deadline search = system.isGuarding() ? deadline : deadline.share(SEARCH_PERCENT);
    return new HostSearch(hosts, hostConnector, system)
        .find(search.atMost(settings.connectTimeout()), deadline);
  }

  Dialect dialect() {
    return settings.address().dialect();
  }

  /** Whether a connection from here leads to a server that has been replaced since. */
  boolean isReplaced(Connection connection) throws SQLException {
    ServerState server = servers.get(connection.unwrap(Connection.class));
    return server != null && system.isReplaced(server);
  }
}
