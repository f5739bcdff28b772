package io.registrar.example.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.fixture.net.Requests;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import io.registrar.fixture.sql.MySqlServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The service in round robin, through a rolling restart, kills and pauses. */
@Tag("long")
class JobsBehindBalancerTest {
  private static final Duration LONG_PAUSE = Duration.ofSeconds(30);
  private static final Duration AFTER_TAKEOVER = Duration.ofSeconds(3);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path home;

  @Test
  void onTheLog() throws Exception {
    trial(
        List.of(
            "--spring.profiles.active=log",
            "--registrar.options.log-members=" + new Ports().members(3)));
  }

  @Test
  void onMariaDb() throws Exception {
    try (MySqlServer server = MySqlServer.startNew(MySqlServer.Flavour.MARIADB)) {
      trial(
          List.of(
              "--spring.profiles.active=mariadb",
              "--registrar.options.jdbc-url=" + server.url(server.createDatabase()),
              "--registrar.options.jdbc-user=" + server.user(),
              "--registrar.options.jdbc-password-file=" + server.passwordFile()));
    }
  }

  private void trial(List<String> storage) throws Exception {
    try (JobCluster cluster = new JobCluster(home, storage)) {
      cluster.start();
      try (JobClients clients = new JobClients(cluster.balancer)) {
        clients.awaitProgress();
        for (int instance : JobCluster.INSTANCES) { // whoever leads is among them
          cluster.replace(instance, Program::terminate);
          clients.awaitProgress();
        }
        assertThat(clients.errors)
            .as("errors in the rolling restart; see target/processes")
            .isEmpty();
        assertThat(logged(cluster))
            .filteredOn(line -> line.startsWith("\tat "))
            .as("stack traces; see target/processes")
            .isEmpty();

        int leader = cluster.awaitLeaderAmong(JobCluster.INSTANCES);
        cluster.replace(leader, Program::kill);
        clients.awaitProgress();
        cluster.replace(
            others(cluster.awaitLeaderAmong(JobCluster.INSTANCES)).get(0), Program::kill);
        clients.awaitProgress();
        pauseTheLeader(cluster, clients, LONG_PAUSE);
        pauseTheLeader(cluster, clients, Duration.ZERO);

        clients.finish();
        assertThat(clients.missed).as("reads that missed an acknowledged write").isEmpty();
        assertThat(stored(cluster))
            .as("each acknowledged job, once")
            .isEqualTo(clients.acknowledged);
        System.out.println(
            clients.acknowledged.size()
                + " jobs; "
                + clients.errors.size()
                + " errors under kills and pauses");
      }
      assertThat(logged(cluster))
          .noneMatch(line -> line.startsWith("io.registrar.spi.FencedException"));
    }
  }

  private static List<String> logged(JobCluster cluster) {
    return JobCluster.INSTANCES.stream()
        .flatMap(instance -> cluster.history(instance).stream())
        .flatMap(program -> program.text().lines())
        .toList();
  }

  /** Until another leads, and for at least the given time. */
  private static void pauseTheLeader(JobCluster cluster, JobClients clients, Duration least)
      throws Exception {
    int leader = cluster.awaitLeaderAmong(JobCluster.INSTANCES);
    cluster.member(leader).pause();
    long paused = System.nanoTime();
    cluster.awaitLeaderAmong(others(leader));
    long takeover = System.nanoTime();
    TimeUnit.NANOSECONDS.sleep(paused + least.toNanos() - takeover); // the fault's length
    long resumed = System.nanoTime();
    cluster.member(leader).resume();
    cluster.awaitReady();
    clients.awaitProgress();
    if (!least.isZero()) {
      Duration longest = clients.longestWaitAfter(takeover, resumed);
      System.out.printf(
          "another led after %s; the longest wait beyond that was %s%n",
          Duration.ofNanos(takeover - paused), longest);
      assertThat(longest).as("the longest wait beyond the takeover").isLessThan(AFTER_TAKEOVER);
    }
  }

  private static List<Integer> others(int instance) {
    return JobCluster.INSTANCES.stream().filter(other -> other != instance).toList();
  }

  private static Map<String, String> stored(JobCluster cluster) throws Exception {
    String all = Requests.send("GET", cluster.balancer.resolve("/jobs"), "").body();
    Map<String, String> ids = new HashMap<>();
    for (var job : new ObjectMapper().readTree(all)) {
      assertThat(ids.put(job.get("command").asText(), job.get("id").asText()))
          .as("a twin of %s", job)
          .isNull();
    }
    return ids;
  }
}
