package io.registrar.jdbc.internal.mysql;

import io.registrar.internal.base.message.Causes;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.SqlScripts;
import java.sql.SQLException;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the views, and repairs those that a dump or an operator has left broken. */
record MySqlViews(Handle handle, DatabaseAddress address) {
  private static final int VERSION = 2;
  private static final Logger LOG = LoggerFactory.getLogger(MySqlViews.class);

  private static final List<String> ALL =
      List.of("record_text", "record_json", "agent", "entry", "history", "full_history").stream()
          .map(name -> "registrar_" + name)
          .toList();

  /** A dump first creates stand-ins, whose columns are constants; they stay if its load fails. */
  private static final String WHOLE =
      """
      select table_name from information_schema.columns
      where table_schema = database() and column_name = 'registry' and data_type = 'varchar'
      """;

  /** Leaves newer views in place. A master works without any, so a failure is only logged. */
  void ensure(int stored) {
    List<String> whole = handle.select(WHOLE).mapTo(String.class).list();
    List<String> broken = ALL.stream().filter(name -> !whole.contains(name)).toList();
    if (stored > VERSION || stored == VERSION && broken.isEmpty()) {
      return;
    }
    try {
      SqlScripts.run(handle, "mysql-views.sql");
      if (stored > 0 && !broken.isEmpty()) {
        LOG.info(
            "The views {} at {} were missing or stand-ins, and are repaired.", broken, address);
      }
    } catch (SQLException e) {
      // A lost connection fails the next statement too.
      LOG.warn(
          "The views at {} are {}, and could not be replaced: {}. Have an administrator run"
              + " io/registrar/jdbc/mysql-views.sql from the jar of backend-jdbc in that database.",
          address,
          broken.isEmpty() ? "of an older version, whose dump MySQL cannot load" : "incomplete",
          Causes.message(e));
    }
  }
}
