package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.UnfitServerException;
import java.sql.SQLException;

/**
 * Fails a read that a proxy has sent to a replica despite the {@link PrimaryHint}. A replica's
 * answer would pass for the current state, for a rollback or, if rows are missing, for damage.
 */
final class ReplicaCheck {
  private static final String MARK = "answered by a replica";

  /**
   * A condition that holds on a primary, and raises an error on a replica: plain SQL can do that
   * only by a cast that fails. Unlike a column, it also works if no row is found, because the
   * server evaluates the subquery once, before the scan.
   */
  static final String ON_PRIMARY =
      "(select case when pg_is_in_recovery() then '" + MARK + "' else 'true' end::boolean)";

  static final String ADVICE =
      "send all queries to the primary; in Pgpool, set"
          + " app_name_redirect_preference_list = 'registrar.*:primary'";

  private ReplicaCheck() {}

  /** Gives the condition's error its meaning, and returns any other as it is. */
  static SQLException explained(SQLException e) {
    if ("22P02".equals(e.getSQLState()) && String.valueOf(e.getMessage()).contains(MARK)) {
      return new UnfitServerException(
          UnfitServerException.Reason.NOT_PRIMARY,
          "a proxy has sent a read to a replica, whose answer may be out of date: have it "
              + ADVICE);
    }
    return e;
  }
}
