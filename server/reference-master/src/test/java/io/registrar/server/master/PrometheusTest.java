package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PrometheusTest {
  private static final Pattern SAMPLE =
      Pattern.compile("([a-z_]+)(\\{([a-z_]+=\"[-a-zA-Z_.0-9+]*\",?)+})? (NaN|[-+.0-9E]+)");

  /** What the package has for Prometheus and Grafana. */
  private static final List<Path> QUESTIONS =
      List.of(
          Checkout.file("package/src/files/share/prometheus/registrar-alerts.yml"),
          Checkout.file("package/src/files/share/grafana/registrar.json"));

  @AutoClose private final RunningMaster master = RunningMaster.inMemory();

  @Test
  void everySampleHasHelpTypeAndAConventionalName() {
    HttpResponse<String> response = master.text("/metrics");
    assertThat(response.headers().firstValue("Content-Type").orElseThrow())
        .startsWith("text/plain; version=0.0.4");
    Map<String, String> types = new HashMap<>();
    for (String line : response.body().lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        String[] words = line.split(" ");
        types.put(words[2], words[3]);
        assertThat(response.body()).contains("# HELP " + words[2] + " ");
        assertThat(words[2].endsWith("_total")).isEqualTo(words[3].equals("counter"));
      } else if (!line.startsWith("#")) {
        Matcher sample = SAMPLE.matcher(line);
        assertThat(sample.matches()).as(line).isTrue();
        assertThat(types).containsKey(sample.group(1).replaceFirst("_(bucket|count|sum)$", ""));
      }
    }
    assertThat(types).containsEntry("registrar_state_store_seconds", "summary");
    assertThat(types.keySet())
        .containsAll(
            List.of(
                "registrar_operations_total",
                "registrar_written_bytes_total",
                "registrar_failures_total",
                "registrar_registry_size_bytes",
                "registrar_queued_operations",
                "failover_missing"));
  }

  @Test
  void theNumbersAreThoseOfTheSnapshot() {
    master.put("/agents/counted", AGENT);
    String text = master.text("/metrics").body();
    int operations = master.get("/metrics/snapshot").json().get("registrar/operations").asInt();
    assertThat(operations).isPositive();
    assertThat(text)
        .contains("\nregistrar_operations_total " + operations + ".0\n")
        .contains("\nregistrar_state_store_seconds_count " + operations + "\n")
        .contains("\nregistrar_agents 1.0\n");
  }

  @Test
  void metricsUsedByAlertsAndDashboardExist() throws IOException {
    String text = master.text("/metrics").body();
    for (Path file : QUESTIONS) {
      List<String> asked =
          Pattern.compile("\\b(master|registrar|failover|http)_[a-z_]+")
              .matcher(Files.readString(file))
              .results()
              .map(MatchResult::group)
              .filter(name -> !name.startsWith("http_certificate")) // only with TLS
              .filter(name -> !name.startsWith("registrar_storage_log_")) // only on the log
              .toList();
      assertThat(asked).hasSizeGreaterThan(9);
      assertThat(asked)
          .allSatisfy(name -> assertThat(text).containsPattern("(?m)^" + name + "[ {]"));
    }
  }

  @Test
  void agentsAreCountedByStateAndCommitsByTheTimeTheyTook() throws Exception {
    try (RunningMaster own = RunningMaster.inMemory()) {
      own.put("/agents/lost", AGENT);
      own.post("/agents/lost/gone");
      assertThat(own.text("/metrics").body())
          .contains("\nregistrar_agents_by_state{state=\"gone\"} 1.0\n")
          .containsPattern("registrar_commit_seconds_bucket\\{le=\"20.0\"} [1-9]")
          .contains("\nmaster_lead_begun_total 1.0\n");
    }
  }
}
