package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts for Prometheus, by its own tool, and what the manual says of each. */
class AlertsTest {
  private static final Path ALERTS = Path.of("src/files/share/prometheus/registrar-alerts.yml");
  private static final Path SCENES = Path.of("src/test/prometheus/registrar-alerts-test.yml");
  private static final Path DASHBOARD = Path.of("src/files/share/grafana/registrar.json");
  private static final Path MANUAL = Checkout.file("docs/monitoring.md");
  private static final String PATH = System.getenv("PATH");

  @TempDir private Path directory;

  @BeforeEach
  void copy() throws IOException {
    for (Path file : List.of(ALERTS, SCENES)) {
      Files.copy(file, directory.resolve(file.getFileName()));
    }
  }

  private static List<String> found(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern, Pattern.MULTILINE)
        .matcher(Files.readString(file))
        .results()
        .map((MatchResult match) -> match.group(1))
        .toList();
  }

  @Test
  void theManualSaysWhatToDoAboutEach() throws IOException {
    List<String> alerts = found("- alert: (.*)", ALERTS);
    assertThat(alerts).hasSizeGreaterThan(5);
    assertThat(found("^## (Registrar.*)", MANUAL)).isEqualTo(alerts);
  }

  @Test
  void eachNamesASectionOfTheManual() throws IOException {
    List<String> rules = List.of(Files.readString(ALERTS).split("- alert: ", -1));
    assertThat(rules).hasSizeGreaterThan(5);
    for (String rule : rules.subList(1, rules.size())) {
      Matcher url = Pattern.compile("(?m)^ +runbook_url: \"(docs/.+)#(.+)\"$").matcher(rule);
      assertThat(url.find()).as("a runbook_url in %s", rule).isTrue();
      assertThat(found("^## (.*)", Checkout.file(url.group(1))))
          .map(heading -> heading.toLowerCase(Locale.ROOT).replace(' ', '-'))
          .contains(url.group(2));
    }
  }

  @Tag("slow")
  @Test
  void eachFiresWhenItShouldAndIsQuietOtherwise() throws Exception {
    assertThat(found("alertname: (.*)", SCENES).stream().distinct().toList())
        .containsExactlyInAnyOrderElementsOf(found("- alert: (.*)", ALERTS));
    promtool("test", "rules", directory.resolve(SCENES.getFileName()).toString());
  }

  /** Its panels ask in Prometheus' language too: as rules they can be checked. */
  @Tag("slow")
  @Test
  void theDashboardAsksWhatPrometheusUnderstands() throws Exception {
    StringBuilder rules = new StringBuilder("groups:\n  - name: panels\n    rules:\n");
    for (String asked : found("\"expr\": \"(.*)\",", DASHBOARD)) {
      String rule = asked.replace("\\\"", "\"").replace("$__rate_interval", "5m");
      rules.append("      - {record: 'panel', labels: {n: '").append(rules.length());
      rules.append("'}, expr: '").append(rule).append("'}\n");
    }
    assertThat(rules).contains("master_elected{job=\"$job\"}");
    Path file = Files.writeString(directory.resolve("panels.yml"), rules);
    promtool("check", "rules", file.toString());
  }

  /** Over a range, such a panel would show the last value of every series that ever was. */
  @Test
  void panelsWithoutATimeAxisAskForThePresent() throws IOException {
    JsonNode panels = new ObjectMapper().readTree(DASHBOARD.toFile()).get("panels");
    assertThat(panels)
        .filteredOn(panel -> panel.get("type").asText().equals("stat"))
        .isNotEmpty()
        .allSatisfy(
            panel ->
                assertThat(panel.get("targets"))
                    .allMatch(target -> target.path("instant").asBoolean()));
  }

  private static void promtool(String... words) throws IOException, InterruptedException {
    assumeTrue(
        Pattern.compile(":")
            .splitAsStream(PATH)
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
        "promtool is not there (Debian's package prometheus), so no alert is tried");
    String[] command = new String[words.length + 1];
    command[0] = "promtool";
    System.arraycopy(words, 0, command, 1, words.length);
    ProcessResult ran = ProcessResult.of(Map.of("PATH", PATH), command);
    assertThat(ran.status()).as(ran.out() + ran.err()).isZero();
  }
}
