package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.Sql;
import java.io.IOException;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Reads the server's clock if either end of the connection sees two machines. A pooler makes the
 * connection look local on its own machine, so both ends are checked. Thread-safe.
 */
final class ServerClock {
  private final Map<PGConnection, TcpEndpoints> seenByClient =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** The addresses are numeric, and null on a Unix socket. */
  private record Reading(long millis, @Nullable String client, @Nullable String server) {
    Optional<TcpEndpoints> route() throws IOException {
      return client == null || server == null
          ? Optional.empty()
          : Optional.of(
              new TcpEndpoints(InetAddress.getByName(client), InetAddress.getByName(server)));
    }
  }

  void loggedIn(Connection connection, TcpEndpoints route) throws SQLException {
    seenByClient.put(connection.unwrap(PGConnection.class), route);
  }

  Optional<Instant> elsewhere(Handle handle) throws SQLException {
    Reading reading =
        handle
            .select(PostgresSql.of(Sql.READ_CLOCK))
            .map((row, context) -> new Reading(row.getLong(1), row.getString(2), row.getString(3)))
            .one();
    TcpEndpoints ours = seenByClient.get(handle.getConnection().unwrap(PGConnection.class));
    try {
      TcpEndpoints theirs = reading.route().orElse(null);
      // A pooler on another machine may lead back to this one.
      if (theirs != null && theirs.endsOnThisMachine()) {
        return Optional.empty();
      }
      return (theirs != null && theirs.leavesItsMachine())
              || (ours != null && ours.leavesItsMachine())
          ? Optional.of(Instant.ofEpochMilli(reading.millis()))
          : Optional.empty();
    } catch (IOException e) {
      throw new SQLException("cannot tell whether the server is on this machine: " + e, e);
    }
  }
}
