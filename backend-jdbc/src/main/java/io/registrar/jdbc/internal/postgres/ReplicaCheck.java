package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.UnfitServerException;
import java.sql.SQLException;

/**
 * Fails a read that a proxy has sent to a replica despite the {@link PrimaryHint}. A replica's
 * answer would pass for the current state, for a rollback or, if rows are missing, for damage.
 */
final class ReplicaCheck {
  /**
   * Ends a query. A replica refuses the negative limit. Unlike a column, that also works if no row
   * is found, and it costs less than a subquery.
   */
  static final String ALL_ROWS = " limit case when pg_is_in_recovery() then -1 end";

  /** As {@link #ALL_ROWS}, in place of {@code limit 1}. */
  static final String ONE_ROW = " limit case when pg_is_in_recovery() then -1 else 1 end";

  private static final String NEGATIVE_LIMIT = "2201W";

  static final String ADVICE =
      "send all queries to the primary; in Pgpool, set"
          + " app_name_redirect_preference_list = 'registrar.*:primary'";

  private ReplicaCheck() {}

  /** Gives that refusal its meaning, and returns any other as it is. */
  static SQLException explained(SQLException e) {
    if (NEGATIVE_LIMIT.equals(e.getSQLState())) {
      return new UnfitServerException(
          UnfitServerException.Reason.NOT_PRIMARY,
          "a proxy has sent a read to a replica, whose answer may be out of date: have it "
              + ADVICE);
    }
    return e;
  }
}
