package io.registrar.example.jobs;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.net.Requests;
import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** Three processes of the service. {@link #start} puts them behind the example's own HAProxy. */
final class JobCluster extends Cluster<Program> {
  static final Duration PATIENCE = Duration.ofMinutes(3);
  static final List<Integer> INSTANCES = List.of(1, 2, 3);
  static final List<String> TODAY =
      List.of("-cp", System.getProperty("java.class.path"), JobService.class.getName());

  private static final int BALANCER = 0;
  private static final int NOT_FOUND = 127;

  private final Ports ports = new Ports();
  final URI balancer = ports.url(BALANCER);
  private final Path home;
  private final List<String> storage;

  JobCluster(Path home, List<String> storage) {
    super(PATIENCE, Duration.ofMillis(100));
    this.home = home;
    this.storage = storage;
  }

  void start() throws IOException {
    String config =
        Files.readString(Path.of("haproxy.cfg"))
            .replaceAll(":808(\\d)", ":PORT$1")
            .replace("PORT0", Integer.toString(balancer.getPort()));
    for (int instance : INSTANCES) {
      config = config.replace("PORT" + instance, Integer.toString(ports.of(instance)));
    }
    Path file = Files.writeString(home.resolve("haproxy.cfg"), config);
    try (Program version = new Program("haproxy", Command.of(List.of("haproxy", "-v")))) {
      assumeTrue(version.awaitExit() != NOT_FOUND, "needs haproxy on the PATH");
    }
    run(BALANCER, List.of("haproxy", "-db", "-f", file.toString()));
    INSTANCES.forEach(instance -> launch(instance, TODAY));
    awaitReady();
    Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> Requests.status("GET", balancer.resolve("/jobs")) == 200);
  }

  /** Starts another program as this instance: the JVM's arguments, with any of its own. */
  void launch(int instance, List<String> program) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
    command.addAll(program);
    command.addAll(
        List.of(
            "--instance=" + instance,
            "--server.port=" + ports.of(instance),
            "--management.endpoint.health.show-details=always"));
    command.addAll(storage);
    run(instance, command);
  }

  private void run(int number, List<String> command) {
    start(number, () -> new Program("jobs" + number, Command.of(command).in(home)));
  }

  URI address(int instance) {
    return ports.url(instance);
  }

  void awaitReady() {
    await(
        "all are ready", () -> INSTANCES.stream().allMatch(it -> readiness(it).startsWith("200")));
  }

  int awaitLeaderAmong(List<Integer> instances) {
    return awaitOne(
        "one of " + instances + " leads",
        it -> instances.contains(it) && readiness(it).contains("LEADING"));
  }

  private String readiness(int instance) {
    URI probe = address(instance).resolve("/actuator/health/readiness");
    return Requests.sendAsync("GET", probe, "")
        .handle(
            (answer, failure) ->
                answer == null ? failure.toString() : answer.statusCode() + answer.body())
        .join();
  }

  void replace(int instance, Consumer<Program> end) {
    end.accept(member(instance));
    restart(instance);
    awaitReady();
  }
}
