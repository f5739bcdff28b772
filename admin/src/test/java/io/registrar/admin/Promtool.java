package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Tries the shipped alerts with Prometheus' own tool. */
final class Promtool {
  static final Path ALERTS =
      Checkout.file("package/src/files/share/prometheus/registrar-alerts.yml");

  private Promtool() {}

  /** A line of {@code input_series}, for a name and labels as they were scraped. */
  static String series(String name, String instance, String values) {
    String open = name.contains("{") ? name.replace("}", ",") : name + "{";
    String labelled = open + "job=\"j\",instance=\"" + instance + "\"}";
    return "  - {series: '" + labelled + "', values: '" + values + "'}\n";
  }

  static void passes(CharSequence scenes, Path work) throws IOException, InterruptedException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
        "promtool is not there (Debian's package prometheus), so no alert is tried");
    String head = "rule_files: [" + ALERTS.toAbsolutePath() + "]\ntests:\n";
    Path file = Files.writeString(work.resolve("scenes.yml"), head + scenes);
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", file.toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(promtool.getInputStream().readAllBytes(), UTF_8);
    assertThat(promtool.waitFor()).as(said).isZero();
  }
}
