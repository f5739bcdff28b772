package io.registrar.example.jobs;

import static io.registrar.example.jobs.JobCluster.INSTANCES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.example.notes.ShortNotes;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.checkout.ReleaseCheckout;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.sql.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three instances of the last release are replaced by today's and then rolled back, one at a time
 * and the leader last, while keyed requests are repeated and records expire.
 */
@Tag("long")
class JobUpgradeTest {
  private static final String COMMIT = "0b17927";
  private static final String OLD = "2.1.0";
  private static final String NEW = "today";
  private static final String LOCKS = "registrar-lock";
  private static final List<String> NEW_KINDS =
      List.of(LOCKS, "registrar-measured-time", "registrar-crash-detection");

  @TempDir static Path built;
  private static Path oldJar;
  private static Path oldNotes;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path home;

  private final Map<Integer, String> releases = new HashMap<>();
  private final Set<String> routes = new TreeSet<>();
  private final List<String> keysOfEachStage = new ArrayList<>();
  private JobCluster cluster;
  private RepeatingClient client;
  private NoteTracker notes;
  private SteadyTraffic traffic;

  @BeforeAll
  static void buildTheRelease() throws Exception {
    String module = "integrations/spring-boot-example";
    Path release =
        ReleaseCheckout.built(
            Checkout.ROOT, COMMIT, built, "-Pintegrations,unchecked", "-pl", module, "-am");
    oldJar = release.resolve(module + "/target/registrar-spring-boot-example-" + OLD + "-app.jar");
    assertThat(oldJar).exists();
    compileNotesAgainst(release.resolve("registrar-api/target/registrar-api-" + OLD + ".jar"));
  }

  /** A class that was compiled against one release need not link with another. */
  private static void compileNotesAgainst(Path api) {
    String source = "src/test/java/" + ShortNotes.class.getName().replace('.', '/') + ".java";
    String classPath = api + File.pathSeparator + System.getProperty("java.class.path");
    oldNotes = built.resolve("notes");
    String[] arguments = {"-proc:none", "-cp", classPath, "-d", oldNotes.toString(), source};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  @Test
  void onTheLog() throws Exception {
    trial(
        List.of(LOCKS), // the log has a second clock, and notices a crash by itself
        "--spring.profiles.active=log",
        "--registrar.options.log-members=" + new Ports().members(3),
        "--registrar.options.log-election-timeout=4secs");
  }

  @Test
  void onPostgreSql() throws Exception {
    PostgresServer server = PostgresServer.shared();
    trial(
        NEW_KINDS,
        "--server.address=127.0.0.1",
        "--registrar.storage=jdbc",
        "--registrar.work-dir=sql-${instance}",
        "--registrar.options.jdbc-url=" + server.url(server.createDatabase()),
        "--registrar.options.jdbc-user=" + server.user(),
        "--registrar.options.jdbc-password-file=" + server.passwordFile());
  }

  private void trial(List<String> newKinds, String... storage) throws Exception {
    try (JobCluster instances = new JobCluster(home, List.of(storage))) {
      cluster = instances;
      client = new RepeatingClient(cluster);
      notes = new NoteTracker(client);
      for (int instance : INSTANCES) {
        launch(instance, OLD);
      }
      cluster.awaitReady();
      try (SteadyTraffic steady = new SteadyTraffic(client, notes)) {
        traffic = steady;
        askEveryInstance();
        replaceAllBy(NEW);
        awaitExpiryUnder(NEW);
        traffic.await("records of " + newKinds, () -> stored(1).keySet().containsAll(newKinds));

        replaceAllBy(OLD);
        Map<String, JsonNode> left = stored(1);
        awaitExpiryUnder(OLD);
        traffic.finish();
        List<String> keys = client.keys();
        for (int i = 0; i < keys.size(); i++) {
          client.repeat(INSTANCES.get(i % INSTANCES.size()), keys.get(i));
        }
        for (int instance : INSTANCES) {
          client.assertEachJobIsStoredOnce(instance);
        }
        assertThat(routes).contains(OLD + " to " + NEW, NEW + " to " + OLD);
        System.out.printf(
            "%s keys, %s repeats, %s retries; %s; today inherited %s and the release %s; kept %s%n",
            keys.size(),
            client.repeats,
            client.retries,
            notes.summary(),
            notes.inheritedBy(NEW),
            notes.inheritedBy(OLD),
            left.keySet());
      }
    }
  }

  private void replaceAllBy(String release) throws Exception {
    List<Integer> waiting = new ArrayList<>(INSTANCES);
    while (!waiting.isEmpty()) {
      int leader = cluster.awaitLeaderAmong(INSTANCES);
      Integer next = waiting.stream().filter(it -> it != leader).findFirst().orElse(leader);
      waiting.remove(next);
      cluster.member(next).terminate();
      launch(next, release);
      cluster.awaitReady();
      askEveryInstance();
    }
  }

  /** Each takes a new key, and then a repeat of what every instance took at every stage. */
  private void askEveryInstance() throws Exception {
    traffic.awaitProgress();
    for (int instance : INSTANCES) {
      keysOfEachStage.add(client.submit(instance));
      routes.add(releases.get(instance) + " to " + notes.writeAndCheck(instance));
    }
    for (int instance : INSTANCES) {
      keysOfEachStage.forEach(key -> client.repeat(instance, key));
    }
  }

  private void awaitExpiryUnder(String release) {
    assertThat(notes.inheritedBy(release)).as("notes left to %s", release).isPositive();
    traffic.await("the other release's notes to expire", () -> notes.allAreOf(release));
  }

  private Map<String, JsonNode> stored(int instance) throws IOException {
    Map<String, JsonNode> kinds = new TreeMap<>();
    for (String kind : NEW_KINDS) {
      kinds.put(kind, client.json(instance, "GET", "/stored/" + kind));
    }
    kinds.values().removeIf(JsonNode::isEmpty);
    return kinds;
  }

  private void launch(int instance, String release) {
    List<String> program = new ArrayList<>();
    if (release.equals(OLD)) {
      program.add("-Dloader.path=" + oldNotes);
      program.addAll(List.of("-cp", oldJar.toAbsolutePath().toString()));
      program.add("org.springframework.boot.loader.launch.PropertiesLauncher");
    } else {
      program.addAll(JobCluster.TODAY);
      program.add("--registrar.crash-detection=127.0.0.1:0");
    }
    program.add("--spring.main.sources=" + ShortNotes.class.getName());
    program.add("--notes.release=" + release);
    program.add("--spring.application.name=jobs");
    releases.put(instance, release);
    cluster.launch(instance, program);
  }
}
