package io.registrar.jdbc;

import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.ServerReplacements;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.HostConnector;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Optional;

/**
 * The operator's acceptance of a new system in place of the old one. It is refused wherever the
 * listed hosts show that the registry could go on in two places, or return to a system it has left.
 */
record SystemAcceptance(Database database, long old, long next, Deadline deadline) {
  /** The SQLState of a host that refuses the connection or is silent. */
  private static final String NO_ANSWER = "08001";

  /** Returns false if it was recorded before. */
  boolean record() throws SQLException, StorageException {
    ServerReplacements successions =
        database
            .dialect()
            .successions(database.registry())
            .orElseThrow(() -> refused("only PostgreSQL's servers need to be accepted"));
    if (old == next) {
      throw refused("the old system and the new one are the same");
    }
    for (DatabaseAddress host : database.address().hosts()) {
      requireNoRival(host, successions);
    }
    HostConnector.Login login = database.logIn(deadline);
    try (BoundedConnection connection = database.bound(login)) {
      ServerState server = login.server();
      if (server.systemId() != next) {
        throw refused(login.host() + " is the system " + server.systemId() + ", not " + next);
      }
      if (!connection.call(deadline, raw -> successions.of(next, raw)).isEmpty()) {
        throw refused(
            "the registry has left the system "
                + next
                + " before, and running masters never return: restart them with the option jdbc_accept_system="
                + next
                + ", or use a newly initialized server");
      }
      ServerReplacements.Successor successor =
          new ServerReplacements.Successor(next, server.timeline());
      if (connection.call(deadline, raw -> successions.record(old, successor, raw))) {
        return true;
      }
      if (connection.call(deadline, raw -> successions.of(old, raw)).stream()
          .anyMatch(earlier -> earlier.systemId() == next)) {
        return false;
      }
      throw refused(
          "the registry "
              + database.registry()
              + " at "
              + login.host()
              + " was last written on the system "
              + connection.query(deadline, database::head).systemId()
              + ", not on "
              + old
              + ": check the registry's name, the URL and both numbers. If they are right, and"
              + " the masters should use this server nevertheless, restart them");
    }
  }

  private void requireNoRival(DatabaseAddress host, ServerReplacements successions)
      throws SQLException, IncompatibleException {
    HostConnector.Login login;
    try {
      login = database.hosts().connect(host, deadline.atMost(database.settings().connectTimeout()));
    } catch (SQLException e) {
      if (NO_ANSWER.equals(e.getSQLState()) && !SqlFailures.isUntrustedCertificate(e)) {
        return;
      }
      throw refused(
          host
              + " may be the old primary: "
              + SqlFailures.reason(e)
              + "; check the URL, the login and the TLS settings;"
              + " only if it is the old primary, stop that server first");
    }
    try (BoundedConnection connection = database.bound(login)) {
      long system = login.server().systemId();
      if (system == next
          || login.server().objection().filter(UnfitServerException::isTransient).isPresent()) {
        return;
      }
      if (system == old || system == 0) {
        String is = system == old ? " answers as" : " hides its system identifier, and may be";
        throw refused(
            host
                + is
                + " the old primary: check the URL, and that the old system's number comes first;"
                + " only if it is the old primary, stop that server first");
      }
      Optional<ServerReplacements.Successor> rival =
          connection.call(deadline, raw -> successions.of(old, raw)).stream()
              .max(Comparator.comparing(it -> it.systemId() == system));
      if (rival.isPresent()) {
        throw refused(
            host
                + " says that the system "
                + rival.get().systemId()
                + " was accepted in place of "
                + old
                + ": use that one, or stop it for good");
      }
    }
  }

  private static IncompatibleException refused(String why) {
    return new IncompatibleException(why);
  }
}
