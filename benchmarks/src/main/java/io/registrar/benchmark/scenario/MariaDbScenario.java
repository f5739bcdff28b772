package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/** Callers in a leader on MariaDB, beside connections that each commit single rows there. */
final class MariaDbScenario {
  private MariaDbScenario() {}

  static void run(Trial trial) throws Exception {
    StoreLocation location = StoreLocation.mariaDb(trial);
    UseScenario.run(trial, location);
    String url = Objects.requireNonNull(location.options().get("jdbc_url"));
    SampleAgents agents = new SampleAgents(trial.options().records);
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("create table bare (id varbinary(64) primary key, value blob)");
    }
    AtomicLong next = new AtomicLong();
    bareRate(url, agents, next, 64, trial.options().warmUpSeconds);
    for (int callers : List.of(1, 64)) {
      trial.report("bare" + callers, bareRate(url, agents, next, callers, trial.options().seconds));
    }
  }

  private static double bareRate(
      String url, SampleAgents agents, AtomicLong next, int callers, double seconds)
      throws Exception {
    long first = next.get();
    long start = System.nanoTime();
    Callable<Void> caller =
        () -> {
          try (Connection connection = DriverManager.getConnection(url);
              PreparedStatement write =
                  connection.prepareStatement("replace into bare values (?, ?)")) {
            while (Measurements.secondsSince(start) < seconds) {
              long number = next.getAndIncrement();
              write.setString(1, agents.id(number));
              write.setBytes(2, agents.value(number));
              write.executeUpdate();
            }
          }
          return null;
        };
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    for (Future<Void> ended : threads.invokeAll(Collections.nCopies(callers, caller))) {
      ended.get();
    }
    threads.shutdown();
    return (next.get() - first) / Measurements.secondsSince(start);
  }

  /** Starts the installed MariaDB with fresh data and default settings; returns its URL. */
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
