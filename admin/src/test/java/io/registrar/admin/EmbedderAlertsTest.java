package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.leader.LeaderElector;
import io.registrar.micrometer.RegistrarMeters;
import io.registrar.snapshot.BackupOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped alerts and dashboard, held against what an embedder's master exports. */
class EmbedderAlertsTest {
  private static final Path SHARE = Checkout.file("package/src/files/share");
  private static final Pattern METRIC = Pattern.compile("\\b(master|registrar|http)_[a-z_]+");

  /** Three hours of trouble, by the series that it shows in. The others keep their real value. */
  private static final Map<String, String> TROUBLE =
      Map.of(
          "master_(elected|in_order).*", "0x180",
          "master_(lead_begun|start_timestamp).*|registrar_failures_total.*busy.*", "0+1x180",
          "registrar_commit_seconds_bucket.*\"(20.0|[+]Inf)\".*", "9+60x180",
          "registrar_overdue_seconds.*no_second_clock.*", "0+60x180",
          "registrar_(disk_free_bytes|last_backup_secs).*", "0x180",
          ".*(certificate_expiry|last_backup)_timestamp.*", "999999x180");

  @TempDir private Path work;

  private Map<String, String> scrapes() throws Exception {
    PrometheusMeterRegistry own = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    RegistrarMeters meters = new RegistrarMeters(own);
    LeaderElector elector =
        EmbeddedMaster.elector(LeaderElector.on("leveldb", work, Map.of()), meters);
    meters.watch(elector, new BackupOptions(work.resolve("backups"), Duration.ofHours(1), 1));
    try (EmbeddedMaster master = new EmbeddedMaster(elector, Map.of()).awaitLeads()) {
      master.put(EmbeddedMaster.NOTES, "a", "counted");
      await().until(() -> !master.get("/metrics").body().contains("commit_seconds_count 0"));
      return Map.of("port", master.get("/metrics").body(), "own", own.scrape());
    }
  }

  @Test
  void everyMetricThatIsNotAboutAgentsIsThere() throws Exception {
    String asked =
        Files.readString(Promtool.ALERTS)
            + Files.readString(SHARE.resolve("grafana/registrar.json"));
    List<String> names =
        METRIC
            .matcher(asked)
            .results()
            .map(MatchResult::group)
            .filter(name -> !name.contains("agents") && !name.startsWith("http_certificate"))
            .filter(name -> !name.startsWith("registrar_storage_log_")) // only on the log
            .distinct()
            .toList();
    assertThat(names).hasSizeGreaterThan(15);
    scrapes()
        .forEach(
            (whose, text) ->
                assertThat(names)
                    .filteredOn(name -> whose.equals("port") || !name.startsWith("http_"))
                    .allSatisfy(name -> assertThat(text).containsPattern("(?m)^" + name + "[ {]")));
  }

  /**
   * The alert about standbys that needs a leader is in {@link BadRolloutTest}. That about voters
   * needs a replicated log.
   */
  @Tag("slow")
  @Test
  void everyAlertThatIsNotAboutAgentsFires() throws Exception {
    StringBuilder scenes = new StringBuilder();
    for (String scrape : scrapes().values()) {
      scenes.append("- interval: 1m\n  input_series:\n");
      scenes.append("  - {series: 'up{job=\"j\",instance=\"a\"}', values: '0x180'}\n");
      scrape.lines().filter(line -> !line.startsWith("#")).forEach(it -> scenes.append(series(it)));
      scenes.append("  promql_expr_test:\n");
      for (MatchResult alert :
          Pattern.compile("- alert: (?!RegistrarAgents|RegistrarNoStandby|RegistrarVoters)(.*)")
              .matcher(Files.readString(Promtool.ALERTS))
              .results()
              .toList()) {
        scenes.append(
            "  - {expr: 'group(ALERTS{alertstate=\"firing\",alertname=\"" + alert.group(1));
        scenes.append("\"})', eval_time: 3h, exp_samples: [{labels: '{}', value: 1}]}\n");
      }
    }
    Promtool.passes(scenes, work);
    assertThat(scenes).contains("RegistrarBackupMissing");
  }

  private static String series(String sample) {
    String name = sample.substring(0, sample.lastIndexOf(' '));
    String values =
        TROUBLE.entrySet().stream()
            .filter(trouble -> name.matches(trouble.getKey()))
            .map(Map.Entry::getValue)
            .findAny()
            .orElse(sample.substring(name.length() + 1) + "+0x180");
    return Promtool.series(name, "a", values);
  }
}
