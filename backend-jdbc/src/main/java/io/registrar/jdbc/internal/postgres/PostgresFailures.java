package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.Dialect;
import java.sql.SQLException;
import java.util.Set;
import org.postgresql.util.GT;
import org.postgresql.util.PSQLException;

/** What the SQLStates of PostgreSQL mean. */
final class PostgresFailures {
  /**
   * SQLState classes that mean the statement was rolled back and the session survives. Other
   * failures leave a commit in doubt.
   */
  private static final Set<String> UNDONE =
      Set.of("0A", "21", "22", "23", "40", "42", "53", "54", "55", "P0");

  /** Exceptions within those classes: statement completion unknown; too many connections. */
  private static final Set<String> IN_DOUBT = Set.of("40003", "53300");

  /** Cancelled by a timeout or an operator; read-only transaction. */
  private static final Set<String> UNDONE_STATES = Set.of("57014", "25006");

  /** Data or index corrupted: the server's own checksums and checks. */
  private static final Set<String> DAMAGE = Set.of("XX001", "XX002");

  /** Login refused: password, no such user, not allowed from here, no such database. */
  private static final Set<String> LOGIN_REFUSED = Set.of("28000", "28P01", "3D000", "08004");

  /**
   * The driver's words for a connection that breaks while the server lists its SCRAM mechanisms. It
   * gives that the state of a refusal and no cause, so nothing else tells the two apart. The driver
   * translates its messages, so this is translated in the same way.
   */
  private static final String CUT_AT_LOGIN = GT.tr("Invalid SCRAM client initialization");

  /** SQLState classes: connection, insufficient resources, operator intervention, system error. */
  private static final Set<String> TROUBLE = Set.of("08", "53", "57", "58");

  /** Shut down, or not yet started; read-only, so that only a new connection may find a primary. */
  private static final Set<String> DOWN = Set.of("57P01", "57P02", "57P03", "25006");

  static final String GRANT =
      "GRANT SELECT, INSERT, UPDATE, DELETE ON registrar_schema, registrar_head, registrar_record,"
          + " registrar_epoch, registrar_lease TO ";

  static final String CHANGING_USERS =
      "if the user changes, give the tables to a lasting role with REASSIGN OWNED, and have each"
          + " user act as it with ALTER ROLE ... SET role: see \"A user that changes\" in docs/jdbc.md";

  private PostgresFailures() {}

  static Dialect.FailureKind kindOf(SQLException e) {
    String state = String.valueOf(e.getSQLState());
    if (LOGIN_REFUSED.contains(state) && !CUT_AT_LOGIN.equals(e.getMessage())) {
      return Dialect.FailureKind.LOGIN_REFUSED;
    } else if (DOWN.contains(state) || state.startsWith("08")) {
      return Dialect.FailureKind.OUTAGE;
    } else if (DAMAGE.contains(state)) {
      return Dialect.FailureKind.DAMAGE;
    }
    return isNotPermitted(e) ? Dialect.FailureKind.NOT_PERMITTED : Dialect.FailureKind.OTHER;
  }

  /**
   * Whether the server reported that it rolled the statement back. A FATAL or PANIC proves nothing,
   * whatever its state: a full disk may be reported after the commit record was written. Severities
   * are translated, so these are recognised by the connection failure that the driver appends.
   */
  static boolean isRolledBack(SQLException e) {
    String state = e.getSQLState();
    return e instanceof PSQLException failure
        && failure.getServerErrorMessage() != null
        && state != null
        && state.length() == 5
        && e.getNextException() == null
        && !IN_DOUBT.contains(state)
        && (UNDONE.contains(state.substring(0, 2)) || UNDONE_STATES.contains(state));
  }

  static boolean isNotPermitted(SQLException e) {
    return "42501".equals(e.getSQLState());
  }

  /** Whether a healthy server refused the query, for any reason. */
  static boolean isWithheld(SQLException e) {
    String state = e.getSQLState();
    return e instanceof PSQLException failure
        && failure.getServerErrorMessage() != null
        && state != null
        && !DAMAGE.contains(state)
        && !TROUBLE.contains(state.substring(0, 2));
  }
}
