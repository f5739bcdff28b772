package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.UnfitServerException;
import java.sql.Driver;
import java.sql.SQLException;

/**
 * MariaDB's driver finds most ways to log in by a service file. Where that was lost in packing, as
 * when the driver is relocated and the file is not, it says only that it does not support the way.
 */
final class DriverPlugins {
  private DriverPlugins() {}

  /** The failure of a login, with that cause named if it applies. */
  static SQLException explain(Driver driver, SQLException failure) {
    Class<?> type = driver.getClass();
    String file =
        "META-INF/services/" + type.getPackageName() + ".plugin.AuthenticationPluginFactory";
    String reason = SqlFailures.reason(failure);
    if (!reason.contains("plugin type was") || type.getResource("/" + file) != null) {
      return failure;
    }
    return new UnfitServerException(
        UnfitServerException.Reason.SETTINGS,
        "the driver cannot log in without its file "
            + file
            + ": when you pack the program into one jar, merge the service files (see"
            + " docs/packaging.md). The driver said: "
            + reason);
  }
}
