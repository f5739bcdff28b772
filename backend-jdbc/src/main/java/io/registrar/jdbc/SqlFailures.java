package io.registrar.jdbc;

import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/** Classifies the driver's exceptions and maps them to storage exceptions. */
final class SqlFailures {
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

  /** SQLState classes: connection, insufficient resources, operator intervention, system error. */
  private static final Set<String> TROUBLE = Set.of("08", "53", "57", "58");

  /** Shut down, or not yet started. */
  private static final Set<String> DOWN = Set.of("57P01", "57P02", "57P03");

  private static final String GRANT =
      "GRANT SELECT, INSERT, UPDATE, DELETE ON registrar_schema, registrar_head, registrar_record,"
          + " registrar_epoch, registrar_lease TO ";

  private SqlFailures() {}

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

  /** Whether the failure means that no usable server is available, so a retry may succeed. */
  static boolean isOutage(SQLException e) {
    if (e instanceof UnfitServerException unfit) {
      return unfit.isTransient();
    }
    String state = String.valueOf(e.getSQLState());
    return DOWN.contains(state) || state.startsWith("08") && !LOGIN_REFUSED.contains(state);
  }

  /** Whether a login ended because the server's certificate is not trusted here. */
  static boolean isUntrustedCertificate(SQLException e) {
    return find(e, GeneralSecurityException.class) != null;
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

  /** Maps the failure of a call that had no effect, or whose effect does not matter. */
  static StorageException of(String tried, DatabaseAddress against, Deadline within, Exception e) {
    String message =
        tried + " at " + against + " failed within " + within.length() + ": " + reason(e);
    SQLException sql = find(e, SQLException.class);
    if (sql instanceof UnfitServerException unfit && !unfit.isTransient()) {
      return new IncompatibleException(message, e);
    }
    if (sql != null && isNotPermitted(sql)) {
      return notPermitted(message, "the user", e);
    }
    return sql != null && DAMAGE.contains(String.valueOf(sql.getSQLState()))
        ? new DamagedException(message + "; restore it from a backup or a standby", e)
        : new UnavailableException(message, e);
  }

  /** Names the statement that gives the user the rights to the tables. */
  static IncompatibleException notPermitted(String message, String user, Exception e) {
    return new IncompatibleException(message + "; it needs: " + GRANT + user, e);
  }

  /** Maps a failure of the first login. Configuration errors are not retryable. */
  static StorageException ofOpening(DatabaseAddress against, Deadline within, Exception e) {
    SQLException sql = find(e, SQLException.class);
    boolean refused =
        sql instanceof UnfitServerException unfit
                && unfit.reason() != UnfitServerException.Reason.REPLACED
            || sql != null
                && sql.getSQLState() != null
                && LOGIN_REFUSED.contains(sql.getSQLState());
    return refused
        ? new IncompatibleException("opening " + against + " is refused: " + reason(e), e)
        : of("opening", against, within, e);
  }

  /** Unwraps the JDBC exception from a Jdbi exception. */
  static SQLException sqlOf(Exception e) {
    SQLException sql = find(e, SQLException.class);
    return sql != null ? sql : new SQLException(e);
  }

  /** The innermost message; Jdbi's own would quote the statement and everything bound to it. */
  static String reason(Exception e) {
    SQLException sql = find(e, SQLException.class);
    Throwable innermost = sql == null ? e : sql;
    String message = String.valueOf(innermost.getMessage()).strip();
    return sql == null || sql.getSQLState() == null
        ? message
        : message + " (SQLState " + sql.getSQLState() + ")";
  }

  /** The innermost cause of this type. */
  private static <T extends Throwable> @Nullable T find(Throwable e, Class<T> type) {
    T found = null;
    int depth = 0;
    for (Throwable cause = e; cause != null && depth < 20; cause = cause.getCause(), depth++) {
      if (type.isInstance(cause)) {
        found = type.cast(cause);
      }
    }
    return found;
  }
}
