package io.registrar.cli.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.spi.Capability;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.RuleCatalogue;
import io.registrar.tck.report.RuleResult;
import io.registrar.tck.report.TckReport;
import io.registrar.tck.report.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the page shows, and that the one in {@code docs/} is no older than rules and storages. */
class CompatibilityPageTest {
  private static final Path PAGE = Checkout.file("docs/storage-contract.md");
  private static final String STALE =
      "the results in docs/storage-contract.md are stale; TESTING.md says how to make them anew";

  @Test
  void ruleGetsItsMostSignificantVerdict() {
    String page =
        CompatibilityPage.of(
            List.of(
                report("one", result("2.1", Verdict.KEPT), result("2.1", Verdict.NOT_APPLICABLE)),
                report("two", result("2.1", Verdict.KEPT), result("2.1", Verdict.BROKEN))),
            List.of("one", "two", "three"));
    assertThat(page.lines())
        .contains("| rule | one | two |")
        .contains(CompatibilityPage.WITHOUT + "three.")
        .contains("| 2.1 | kept | **broken** |")
        .contains("| 2.2 | no test | no test |")
        .contains("| `DURABLE` | yes | yes |")
        .contains("| `ELECTION` | no | no |")
        .contains("- 7.4: known to the backend alone")
        .contains("| 64 callers | 500 a second | 500 a second |");
  }

  @Test
  void theShortPageKeepsEveryResultButKept() {
    String full =
        CompatibilityPage.of(
            List.of(
                report("one", result("2.1", Verdict.KEPT)),
                report("two", result("2.1", Verdict.BROKEN), result("2.2", Verdict.KEPT))),
            List.of("three"));
    assertThat(ShortCompatibilityPage.of(full))
        .contains(CompatibilityPage.WITHOUT + "three.")
        .contains("| two | **broken** | 2.1 |")
        .contains("| one | no test | 1.1, 1.2, 1.3, 1.4, 2.2,")
        .contains("Each storage has met 1 or 2 tests")
        .contains("- 7.4: known to the backend alone")
        .doesNotContain("| kept |", "## Test runs");
  }

  @Test
  void thePageOfTheDocumentationHasEveryStorage() throws Exception {
    List<String> named = new ArrayList<>(cells(lineThatBegins("| property |")));
    results()
        .lines()
        .filter(line -> line.startsWith(CompatibilityPage.WITHOUT))
        .map(line -> line.substring(CompatibilityPage.WITHOUT.length(), line.length() - 1))
        .forEach(names -> named.addAll(List.of(names.split(", "))));
    assertThat(named)
        .as(STALE)
        .containsAll(
            StorageCatalog.discover().providers().stream().map(StorageProvider::name).toList());
  }

  @Test
  void thePageOfTheDocumentationHasEveryRuleAndCapability() throws Exception {
    List<String> rows = new ArrayList<>();
    for (String line : results().lines().toList()) {
      if (line.startsWith("| ")) {
        rows.add(cells(line).get(0));
      }
    }
    assertThat(lineThatBegins("Each storage has met "))
        .as(STALE)
        .endsWith(": " + String.join(", ", RuleCatalogue.numbers()) + ".");
    for (Capability capability : Capability.values()) {
      assertThat(rows).as(STALE).contains("`" + capability + "`");
    }
  }

  @Test
  void noStorageOfTheDocumentationBreaksARule() throws Exception {
    for (String storage : cells(lineThatBegins("| property |")).stream().skip(1).toList()) {
      assertThat(lineThatBegins("| " + storage + " |")).contains("Keeps the contract");
    }
    assertThat(results()).doesNotContain("**broken**");
  }

  @Test
  void everyStorageOfTheDocumentationHasMetEveryTestOfTheKit() throws Exception {
    assertThat(lineThatBegins("Each storage has met "))
        .as(STALE)
        .startsWith("Each storage has met " + RuleCatalogue.testCount() + " tests,");
  }

  @Test
  void ourTestsAreNotCitedForAnotherStorageOfTheSameName() {
    assertThat(CompatibilityPage.of(List.of(report("replicated_log_ensemble")), List.of()))
        .doesNotContain("## Gaps");
  }

  @Test
  void theExplanationOfGapsOmitsNoPart() throws Exception {
    assertThat(results().lines().filter(line -> line.startsWith("- ")))
        .isNotEmpty()
        .allSatisfy(part -> assertThat(gaps()).contains(part.substring(2, part.indexOf(':'))));
  }

  @Test
  void theExplanationOfGapsNamesClassesThatExist() throws Exception {
    List<String> sources = new ArrayList<>();
    for (String module :
        List.of(
            "registrar-api",
            "backend-jdbc",
            "backend-replicated-log",
            "tests/cluster-tests/campaign",
            "tests/cluster-tests/scripted")) {
      try (Stream<Path> files = Files.walk(Checkout.file(module + "/src"))) {
        files.forEach(file -> sources.add(file.getFileName().toString()));
      }
    }
    assertThat(
            Pattern.compile("\\w+Test\\b")
                .matcher(gaps())
                .results()
                .map(it -> it.group() + ".java"))
        .isNotEmpty()
        .isSubsetOf(sources);
    assertThat(
            Checkout.file("backend-replicated-log/src/test/java")
                .resolve(CompatibilityPage.OWN_ENSEMBLE.replace('.', '/') + ".java"))
        .exists();
  }

  private static String results() throws Exception {
    String page = Files.readString(PAGE);
    return page.substring(ShortCompatibilityPage.withoutResults(page).length());
  }

  private static String gaps() {
    String page =
        CompatibilityPage.of(List.of(report("log", CompatibilityPage.OWN_ENSEMBLE)), List.of());
    return page.substring(page.indexOf("## Gaps"), page.indexOf("## Speed"));
  }

  private static String lineThatBegins(String beginning) throws Exception {
    return results()
        .lines()
        .filter(line -> line.startsWith(beginning))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no line '" + beginning + "': " + STALE));
  }

  private static List<String> cells(String line) {
    return Arrays.stream(line.substring(1, line.length() - 1).split("\\|"))
        .map(String::strip)
        .toList();
  }

  private static RuleResult result(String rule, Verdict verdict) {
    return new RuleResult(rule, "rule_" + verdict, "what it expects", verdict, "", 1);
  }

  private static TckReport report(String storage, RuleResult... results) {
    return report(storage, "org.example.Mine", results);
  }

  private static TckReport report(String storage, String provider, RuleResult... results) {
    return new TckReport(
        storage,
        provider,
        "1",
        Map.of("capabilities", "DURABLE, SHARED"),
        List.of(results),
        Map.of("7.4", "known to the backend alone"),
        Map.of("java", "17"),
        Map.of("64 callers", "500 a second"),
        7);
  }
}
