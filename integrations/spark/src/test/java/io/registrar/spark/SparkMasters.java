package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Three masters, and the supervisor that starts those again that have exited. */
final class SparkMasters extends Cluster<Program> {
  static final String ELECTED = "I have been elected leader!";
  static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final List<Integer> PLACES = List.of(0, 1, 2);
  private static final String MODE =
      "spark.deploy.recoveryMode CUSTOM\n"
          + "spark.deploy.recoveryMode.factory io.registrar.spark.ProbedRecovery\n";

  private final Ports ports = new Ports();

  SparkMasters(SparkHome home, IntFunction<String> settings) {
    super(PATIENCE);
    for (int place : PLACES) {
      start(
          place,
          () -> {
            assertThat(history(place))
                .as("masters that exited")
                .allMatch(it -> it.said("probe started"));
            return home.master("master" + place, ports.of(place), MODE + settings.apply(place));
          });
    }
  }

  String url() {
    return PLACES.stream().map(ports::address).collect(Collectors.joining(",", "spark://", ""));
  }

  int restarts() {
    return PLACES.stream().mapToInt(place -> history(place).size() - 1).sum();
  }

  /** Returns the leader, once it has recovered and both others could take over. */
  Program settle() {
    await(
        "one leads and two stand by",
        () -> {
          restartEnded();
          return members().stream().allMatch(SparkMasters::isInOrder)
              && members().stream().filter(it -> it.said(ELECTED)).count() == 1;
        });
    return members().stream().filter(it -> it.said(ELECTED)).findAny().orElseThrow();
  }

  Program awaitSuccessor(Program old) {
    restartEnded(); // at once, as a supervisor would
    return member(awaitOne("another leads", it -> member(it) != old && member(it).said(ELECTED)));
  }

  private static boolean isInOrder(Program master) {
    return master.said("probe started")
        && (!master.said("New state: RECOVERING") || master.said("Recovery complete"))
        && master.after("the admin port is at ").stream()
            .allMatch(address -> answers(address + "/health/in-order"));
  }

  private static boolean answers(String url) {
    try {
      HttpURLConnection probe = (HttpURLConnection) URI.create(url).toURL().openConnection();
      probe.setReadTimeout(10_000);
      return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException exited) {
      return false;
    }
  }
}
