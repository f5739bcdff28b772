package io.registrar.benchmark.peer;

import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.util.Map;

/** The entry point of the process of a peer's scenario. */
public final class PeerScenarios {
  private PeerScenarios() {}

  public static void main(String[] arguments) throws IOException {
    Trial.runAndExit(
        Map.of(
            "etcd",
            EtcdScenario::run,
            "jraft",
            JraftScenario::run,
            "paced-jraft",
            JraftScenario::paced,
            "turns",
            TurnsScenario::run),
        arguments);
  }
}
