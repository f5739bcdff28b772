package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Stream;

/** The PostgreSQL of this machine, as a scenario's server. */
final class InstalledPostgres {
  private static final String USER = "postgres";

  private InstalledPostgres() {}

  /** Starts the installed PostgreSQL with fresh data and default settings; returns its URL. */
  static String startServer(Trial trial) throws Exception {
    String bin = new Subprocess(new ProcessBuilder("pg_config", "--bindir").start()).readLine();
    Path data = Files.createDirectory(trial.directory().resolve("postgres"));
    List<String> prefix = List.of();
    if ("root".equals(System.getProperty("user.name"))) {
      // PostgreSQL refuses to run as root.
      Files.setOwner(
          data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
      prefix = List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--init-groups");
    }
    int status =
        start(
                prefix,
                bin + "/initdb",
                "-D" + data,
                "-Atrust",
                "-U" + USER,
                "-EUTF8",
                "--no-locale",
                "--no-sync")
            .waitFor();
    if (status != 0) {
      throw new IOException("initdb ended with status " + status);
    }
    List<Integer> ports = Loopback.freePorts(1);
    start(
        prefix,
        bin + "/postgres",
        "-D" + data,
        "-h" + Loopback.HOST,
        "-p" + ports.get(0),
        "--unix_socket_directories=");
    String url =
        "jdbc:postgresql://" + Loopback.HOST + ":" + ports.get(0) + "/postgres?user=" + USER;
    Loopback.awaitAny(ports, port -> DriverManager.getConnection(url).close());
    return url;
  }

  private static Process start(List<String> prefix, String... command) throws IOException {
    return Subprocess.server(Stream.concat(prefix.stream(), Stream.of(command)).toList());
  }
}
