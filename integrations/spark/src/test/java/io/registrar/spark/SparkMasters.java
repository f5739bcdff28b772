package io.registrar.spark;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three masters, and the supervisor that starts those again that have exited. */
final class SparkMasters {
  static final String ELECTED = "I have been elected leader!";

  private final SparkHome home;
  private final IntFunction<String> settings;
  private final List<Integer> ports = freePorts(3);
  private final List<SparkProcess> running = new ArrayList<>();
  private int restarts;

  SparkMasters(SparkHome home, IntFunction<String> settings) throws IOException {
    this.home = home;
    this.settings = settings;
    for (int place = 0; place < ports.size(); place++) {
      running.add(launch(place));
    }
  }

  /** Below the range of outgoing connections, which could take a port while its master is down. */
  static List<Integer> freePorts(int count) {
    return IntStream.generate(() -> ThreadLocalRandom.current().nextInt(12_000, 32_000))
        .limit(1_000)
        .distinct()
        .filter(SparkMasters::isFree)
        .limit(count)
        .boxed()
        .toList();
  }

  private static boolean isFree(int port) {
    try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  private SparkProcess launch(int place) throws IOException {
    String mode =
        "spark.deploy.recoveryMode CUSTOM\n"
            + "spark.deploy.recoveryMode.factory io.registrar.spark.ProbedRecovery\n";
    return home.master("master" + place, ports.get(place), mode + settings.apply(place));
  }

  String url() {
    return ports.stream()
        .map(port -> "127.0.0.1:" + port)
        .collect(Collectors.joining(",", "spark://", ""));
  }

  int restarts() {
    return restarts;
  }

  /** Returns the leader, once it has recovered and both others could take over. */
  SparkProcess settle() {
    Deadline.after(SparkProcess.PATIENCE)
        .await(
            "one leads and two stand by: " + running,
            () -> {
              restartExited();
              return running.stream().allMatch(SparkMasters::isInOrder)
                  && running.stream().filter(it -> it.said(ELECTED)).count() == 1;
            });
    return running.stream().filter(it -> it.said(ELECTED)).findAny().orElseThrow();
  }

  SparkProcess awaitSuccessor(SparkProcess old) {
    restartExited(); // at once, as a supervisor would
    List<SparkProcess> others = running.stream().filter(it -> !it.equals(old)).toList();
    Deadline.after(SparkProcess.PATIENCE)
        .await(
            "one of " + others + " leads", () -> others.stream().anyMatch(it -> it.said(ELECTED)));
    return others.stream().filter(it -> it.said(ELECTED)).findAny().orElseThrow();
  }

  private void restartExited() {
    try {
      for (int place = 0; place < running.size(); place++) {
        if (!running.get(place).process().isAlive()) {
          assertThat(running.get(place).log())
              .as("a master that exited")
              .content(ISO_8859_1)
              .contains("probe started");
          running.set(place, launch(place));
          restarts++;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isInOrder(SparkProcess master) {
    return master.said("probe started")
        && (!master.said("New state: RECOVERING") || master.said("Recovery complete"))
        && SparkProcess.after(master.log(), "the admin port is at ").stream()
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
