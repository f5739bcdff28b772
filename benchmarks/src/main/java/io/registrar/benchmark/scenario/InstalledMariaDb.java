package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.sql.DriverManager;
import java.util.List;

/** The MariaDB on the PATH. */
final class InstalledMariaDb {
  private InstalledMariaDb() {}

  /** Starts a server with fresh data and default settings; returns its URL. */
  static String startServer(Trial trial) throws Exception {
    String data = "--datadir=" + trial.directory().resolve("mariadb");
    String user = "--user=" + System.getProperty("user.name");
    int status =
        Subprocess.server(List.of("mariadb-install-db", "--no-defaults", data, user)).waitFor();
    if (status != 0) {
      throw new IOException("mariadb-install-db ended with status " + status);
    }
    List<Integer> ports = Loopback.freePorts(1);
    Subprocess.server(
        List.of(
            "mariadbd",
            "--no-defaults",
            data,
            user,
            "--skip-grant-tables",
            "--socket=socket",
            "--bind-address=" + Loopback.HOST,
            "--port=" + ports.get(0)));
    String url = "jdbc:mariadb://" + Loopback.HOST + ":" + ports.get(0) + "/test";
    Loopback.awaitAny(ports, port -> DriverManager.getConnection(url).close());
    return url;
  }
}
