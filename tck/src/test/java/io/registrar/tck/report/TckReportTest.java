package io.registrar.tck.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TckReportTest {
  private static final RuleResult KEPT =
      new RuleResult("1.1", "rule_1_1_a", "keys <come> back", Verdict.KEPT, "", 3);
  private static final RuleResult BROKEN =
      new RuleResult("2.1", "rule_2_1_b", "all or none", Verdict.BROKEN, "a | half & <b>", 4);
  private static final RuleResult EXCLUDED =
      new RuleResult("7.3", "rule_7_3_c", "disks", Verdict.EXCLUDED, "excluded: why", 0);

  @Test
  void roundTrips(@TempDir Path directory) throws Exception {
    TckReport report = report("[DURABLE]", KEPT, BROKEN, EXCLUDED);
    report.write(directory);
    assertThat(TckReport.read(directory.resolve("report.json"))).isEqualTo(report);
  }

  @Test
  void thePageStandsAloneAndShowsTextAsText(@TempDir Path directory) throws Exception {
    report("[DURABLE]", KEPT, BROKEN).write(directory);
    String html = Files.readString(directory.resolve("report.html"));
    assertThat(html)
        .contains("keys &lt;come&gt; back", "a | half &amp; &lt;b&gt;", "<details open>")
        .doesNotContain("src=", "href=", "<script", "<b>");
    assertThat(Files.readString(directory.resolve("report.md"))).contains("a \\| half");
  }

  @Test
  void theFirstLineSaysWhatMatters() {
    assertThat(report("DURABLE", KEPT).headline())
        .isEqualTo("Keeps the contract: 1 tests passed, none failed.");
    assertThat(report("none", KEPT, BROKEN).headline())
        .isEqualTo("Not durable. 1 of 2 tests show a broken rule: 2.1.");
    assertThat(report("DURABLE", KEPT, EXCLUDED).headline()).endsWith("1 were excluded.");
  }

  @Test
  void aSharedStorageWithoutAProxySaysSoFirst() {
    RuleResult uncut =
        new RuleResult("5.2", "rule_5_2_d", "", Verdict.NOT_APPLICABLE, TckReport.NO_CONNECTION, 0);

    assertThat(report("DURABLE, SHARED", KEPT, uncut).headline()).startsWith("Not tested: lost");
    assertThat(report("DURABLE, SHARED", KEPT, uncut).contractKept()).isTrue();
    assertThat(report("DURABLE, SHARED", KEPT).headline()).startsWith("Keeps");
    assertThat(report("DURABLE", KEPT, uncut).headline()).startsWith("Keeps");
  }

  @Test
  void aSharedStorageWithoutARestartSaysSoFirst() {
    RuleResult spared =
        new RuleResult("7.3", "rule_7_3_f", "", Verdict.NOT_APPLICABLE, TckReport.NO_RESTART, 0);

    assertThat(report("DURABLE, SHARED", KEPT, spared).headline())
        .startsWith("Not tested: a restart of the engine");
    assertThat(report("DURABLE", KEPT, spared).headline()).startsWith("Keeps");
  }

  @Test
  void aSharedStorageWithoutReplicasSaysSoFirst() {
    RuleResult alone =
        new RuleResult("4.2", "rule_4_2_g", "", Verdict.NOT_APPLICABLE, TckReport.NO_REPLICAS, 0);

    assertThat(report("DURABLE, SHARED", KEPT, alone).headline())
        .startsWith("Not tested: lagging replicas and failover");
    assertThat(report("DURABLE, SHARED", KEPT, alone).contractKept()).isTrue();
    assertThat(report("DURABLE", KEPT, alone).headline()).startsWith("Keeps");
  }

  @Test
  void aTestThatCouldNotFinishIsNamed() {
    RuleResult busy = new RuleResult("H", "rule_H_e", "", Verdict.NOT_RUN, "it was busy", 0);

    assertThat(report("DURABLE", KEPT, busy).headline())
        .isEqualTo("Proves nothing: 1 of 2 tests were not run. For rule_H_e, it was busy.");
  }

  private static TckReport report(String capabilities, RuleResult... results) {
    return new TckReport(
        "mine",
        "org.example.Mine",
        "1",
        Map.of("capabilities", capabilities),
        List.of(results),
        Map.of("7.4", "known to the backend alone"),
        Map.of("java", "17"),
        Map.of("1 caller", "500 operations a second"),
        7);
  }
}
