package io.registrar.jdbc.internal;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.base.message.Causes;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maps the driver's exceptions to storage exceptions. */
public final class SqlFailures {
  private SqlFailures() {}

  /** Whether the failure means that no usable server is available, so a retry may succeed. */
  public static boolean isOutage(Dialect dialect, SQLException e) {
    return e instanceof UnfitServerException unfit
        ? unfit.isTransient()
        : dialect.kindOf(e) == Dialect.FailureKind.OUTAGE;
  }

  /** Whether a login ended because the server's certificate is not trusted here. */
  public static boolean isUntrustedCertificate(SQLException e) {
    return find(e, GeneralSecurityException.class) != null;
  }

  /** Maps the failure of a call that had no effect, or whose effect does not matter. */
  public static StorageException of(
      String tried, DatabaseAddress against, Deadline within, Exception e) {
    String message =
        tried + " at " + against + " failed within " + within.length() + ": " + reason(e);
    SQLException sql = find(e, SQLException.class);
    if (sql != null && sql.getCause() instanceof DamagedException row) {
      return row;
    } else if (sql instanceof UnfitServerException unfit && !unfit.isTransient()) {
      return new IncompatibleException(message, e);
    }
    Dialect.FailureKind kind = against.dialect().kindOf(sqlOf(e));
    if (kind == Dialect.FailureKind.NOT_PERMITTED) {
      return notPermitted(message, against.dialect(), Optional.empty(), e);
    }
    return kind == Dialect.FailureKind.DAMAGE
        ? new DamagedException(message + "; restore it from a backup or a standby", e)
        : new UnavailableException(message, e);
  }

  /** The key of a row of {@code registrar_record}, which somebody may have added by hand. */
  public static RecordKey keyOfRow(String kind, String id) throws SQLException {
    try {
      return new RecordKey(kind, id);
    } catch (IllegalArgumentException e) {
      String finding =
          "a row of registrar_record with the kind '"
              + kind
              + "' and the id '"
              + id
              + "' is no record: "
              + e.getMessage();
      throw new SQLException(
          new DamagedException(
              DamageAdvice.salvageAfter(
                  "delete the row that is named below", finding.replaceAll("\\p{Cntrl}", "?")),
              e));
    }
  }

  /** Names the statement that gives the user the rights to the tables. */
  public static StorageException notPermitted(
      String message, Dialect dialect, Optional<String> user, Exception e) {
    return new IncompatibleException(
            message + " (" + dialect.forChangingUsers() + "); it needs: " + dialect.grant(user), e)
        .asTurnedAway();
  }

  /** Maps the failure that ends an opening. */
  public static StorageException ofOpening(DatabaseAddress against, Deadline within, Exception e) {
    String refused = "opening " + against + " is refused: " + reason(e);
    SQLException sql = sqlOf(e);
    if (sql instanceof UnfitServerException unfit) {
      return switch (unfit.reason()) {
        case NOT_PRIMARY -> new UnavailableException(refused, e).asTurnedAway();
        case REPLACED -> of("opening", against, within, e);
        case UNACCEPTED -> new IncompatibleException(refused, e).asTurnedAway();
        case SETTINGS, OTHER_SYSTEM -> new IncompatibleException(refused, e);
      };
    }
    return against.dialect().kindOf(sql) == Dialect.FailureKind.LOGIN_REFUSED
        ? new IncompatibleException(refused, e).asTurnedAway()
        : of("opening", against, within, e);
  }

  /** Unwraps the JDBC exception from a Jdbi exception. */
  public static SQLException sqlOf(Exception e) {
    SQLException sql = find(e, SQLException.class);
    return sql != null ? sql : new SQLException(e);
  }

  /**
   * The innermost SQL message and its root cause; Jdbi's own would quote the statement and
   * everything bound to it.
   */
  public static String reason(Exception e) {
    SQLException sql = find(e, SQLException.class);
    Throwable innermost = sql == null ? e : sql;
    String message = Causes.describe(innermost);
    return sql == null || sql.getSQLState() == null
        ? message
        : message + " (SQLState " + sql.getSQLState() + ")";
  }

  /** The innermost cause of this type. */
  private static <T extends Throwable> @Nullable T find(Throwable e, Class<T> type) {
    return Causes.find(e, type).orElse(null);
  }
}
