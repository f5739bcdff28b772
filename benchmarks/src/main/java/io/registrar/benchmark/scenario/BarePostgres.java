package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A fresh process reads the records from one table of PostgreSQL, without decoding them. */
final class BarePostgres {
  private static final String USER = "postgres";

  private BarePostgres() {}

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

  static void run(Trial trial) throws Exception {
    SampleAgents agents = new SampleAgents(trial.options().records);
    String url = startServer(trial);
    try (Connection connection = DriverManager.getConnection(url);
        Statement create = connection.createStatement();
        PreparedStatement insert =
            connection.prepareStatement("insert into agents values (?, ?)")) {
      create.execute("create table agents (id text primary key, value bytea)");
      for (int i = 0; i < agents.count(); i++) {
        insert.setString(1, agents.id(i));
        insert.setBytes(2, agents.value(i));
        insert.addBatch();
      }
      insert.executeBatch();
    }
    StartScenario.report(trial, BarePostgres.class, List.of(url));
  }

  public static void main(String[] arguments) throws SQLException {
    Map<String, byte[]> records = new HashMap<>();
    try (Connection connection = DriverManager.getConnection(arguments[0]);
        Statement select = connection.createStatement();
        ResultSet rows = select.executeQuery("select id, value from agents")) {
      while (rows.next()) {
        records.put(rows.getString(1), rows.getBytes(2));
      }
      StartScenario.finish(records.values(), value -> value);
    }
  }

  private static Process start(List<String> prefix, String... command) throws IOException {
    return Subprocess.server(Stream.concat(prefix.stream(), Stream.of(command)).toList());
  }
}
