package io.registrar.example.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.registrar.tck.fault.internal.FreePorts;
import io.registrar.tck.fault.internal.Requests;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Three processes of the service. {@link #start} puts them behind the example's own HAProxy. */
final class JobCluster implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(3);
  static final List<Integer> INSTANCES = List.of(1, 2, 3);
  static final List<String> TODAY =
      List.of("-cp", System.getProperty("java.class.path"), JobService.class.getName());

  final URI balancer = URI.create("http://127.0.0.1:" + FreePorts.next());
  private final Map<Integer, Integer> ports = new HashMap<>();
  private final Map<Integer, Process> processes = new HashMap<>();
  private final Path home;
  private final List<String> storage;

  JobCluster(Path home, List<String> storage) {
    this.home = home;
    this.storage = storage;
    INSTANCES.forEach(instance -> ports.put(instance, FreePorts.next()));
  }

  static String logMembers() {
    return String.join(
        ",", INSTANCES.stream().map(id -> id + "@127.0.0.1:" + FreePorts.next()).toList());
  }

  void start() throws IOException {
    String config =
        Files.readString(Path.of("haproxy.cfg"))
            .replaceAll(":808(\\d)", ":PORT$1")
            .replace("PORT0", Integer.toString(balancer.getPort()));
    for (int instance : INSTANCES) {
      config = config.replace("PORT" + instance, ports.get(instance).toString());
    }
    Path file = Files.writeString(home.resolve("haproxy.cfg"), config);
    try {
      run(0, List.of("haproxy", "-db", "-f", file.toString()));
    } catch (IOException e) {
      abort("needs haproxy on the PATH: " + e.getMessage());
    }
    for (int instance : INSTANCES) {
      launch(instance);
    }
    awaitReady();
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> Requests.status("GET", balancer.resolve("/jobs")) == 200);
  }

  void launch(int instance) throws IOException {
    launch(instance, TODAY);
  }

  /** Starts another program as this instance: the JVM's arguments, with any of its own. */
  void launch(int instance, List<String> program) throws IOException {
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
            "--server.port=" + ports.get(instance),
            "--management.endpoint.health.show-details=always"));
    command.addAll(storage);
    run(instance, command);
  }

  private void run(int number, List<String> command) throws IOException {
    var output = ProcessBuilder.Redirect.appendTo(log(number).toFile());
    processes.put(
        number,
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output)
            .start());
  }

  URI address(int instance) {
    return URI.create("http://127.0.0.1:" + ports.get(instance));
  }

  Path log(int instance) {
    return home.resolve(instance + ".log");
  }

  void awaitReady() {
    await()
        .atMost(PATIENCE)
        .until(() -> INSTANCES.stream().allMatch(it -> readiness(it).startsWith("200")));
  }

  int awaitLeaderAmong(List<Integer> instances) {
    return await()
        .atMost(PATIENCE)
        .until(
            () -> instances.stream().filter(it -> readiness(it).contains("LEADING")).findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  private String readiness(int instance) {
    URI probe = address(instance).resolve("/actuator/health/readiness");
    return Requests.sendAsync("GET", probe, "")
        .handle(
            (answer, failure) ->
                answer == null ? failure.toString() : answer.statusCode() + answer.body())
        .join();
  }

  void signal(int instance, String signal) throws Exception {
    String kill = "kill -" + signal + " " + processes.get(instance).pid();
    assertThat(new ProcessBuilder("sh", "-c", kill).start().waitFor()).isZero();
  }

  void stop(int instance, String signal) throws Exception {
    signal(instance, signal);
    assertThat(processes.get(instance).waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  void restart(int instance, String signal) throws Exception {
    stop(instance, signal);
    launch(instance);
    awaitReady();
  }

  @Override
  public void close() {
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
  }
}
