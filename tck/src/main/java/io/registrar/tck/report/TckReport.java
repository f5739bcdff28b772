package io.registrar.tck.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * [Internal] What the kit found out about a storage, as one page for people, with JSON and Markdown
 * beside it.
 *
 * @param storage its name, as in {@code --registry=}
 * @param provider the provider's class
 * @param version the version of the jar that the provider is in, or "unversioned"
 * @param facts contract version, capabilities, limits: for people
 * @param results one for each test, by rule
 * @param untested rules, or parts of them, that the kit does not test, with the reason
 * @param environment machine, Java, settings, seed
 * @param profile rough speeds, empty if none were measured
 * @param millis how long it all took
 */
public record TckReport(
    String storage,
    String provider,
    String version,
    Map<String, String> facts,
    List<RuleResult> results,
    Map<String, String> untested,
    Map<String, String> environment,
    Map<String, String> profile,
    long millis) {

  /** Why a test is not applicable that needs the kit's proxy in front of the engine. */
  public static final String NO_CONNECTION = "the backend offers no connection to cut";

  /** Why the test that restarts the engine is not applicable. */
  public static final String NO_RESTART = "the backend offers no engine to restart";

  /** Why the tests that stall replication are not applicable. */
  public static final String NO_REPLICAS = "the backend offers no replicas to stall";

  /** The fact that says whether requests were answered with errors although they took effect. */
  public static final String ERROR_REPLIES = "errors after the effect";

  /** The value of that fact if they were not. */
  public static final String NOT_OFFERED = "not tested: the backend offers no error reply";

  public TckReport {
    results = List.copyOf(results);
  }

  /** The number of tests with this verdict. */
  public long count(Verdict verdict) {
    return results.stream().filter(result -> result.verdict() == verdict).count();
  }

  /** How the rule's tests ended, all together; empty if the kit has none for it. */
  public Optional<Verdict> verdict(String rule) {
    return results.stream()
        .filter(result -> result.rule().equals(rule))
        .map(RuleResult::verdict)
        .reduce((one, other) -> other.countsBefore(one) ? other : one);
  }

  /** Whether every test that applies to the storage was run, and none showed a broken rule. */
  public boolean contractKept() {
    return count(Verdict.KEPT) > 0 && count(Verdict.BROKEN) == 0 && count(Verdict.NOT_RUN) == 0;
  }

  /** The one-line summary. */
  public String headline() {
    long broken = count(Verdict.BROKEN);
    long notRun = count(Verdict.NOT_RUN);
    long excluded = count(Verdict.EXCLUDED);
    String durable =
        facts.getOrDefault("capabilities", "").contains("DURABLE") ? "" : "Not durable. ";
    String verdict = "Keeps the contract: " + count(Verdict.KEPT) + " tests passed, none failed.";
    if (broken > 0) {
      verdict = broken + " of " + results.size() + " tests show a broken rule: " + broken() + ".";
    } else if (notRun > 0) {
      verdict =
          "Proves nothing: "
              + notRun
              + " of "
              + results.size()
              + " tests were not run."
              + unfinished();
    }
    String errors =
        NOT_OFFERED.equals(facts.get(ERROR_REPLIES))
            ? "Not tested: errors after the effect (the kit needs Faults.withErrorReply). "
            : "";
    return withoutProxy()
        + errors
        + without(NO_RESTART, "a restart of the engine (the kit needs Faults.withRestart)")
        + without(NO_REPLICAS, "lagging replicas and failover (the kit needs Faults.withReplicas)")
        + durable
        + verdict
        + (excluded > 0 ? " " + excluded + " were excluded." : "")
        + undecided();
  }

  private String undecided() {
    List<String> tests =
        results.stream()
            .filter(result -> result.detail().startsWith("not decided: "))
            .map(RuleResult::test)
            .toList();
    return tests.isEmpty() ? "" : " Not decided: " + String.join(", ", tests) + ".";
  }

  /** Most mistakes of a shared storage show only when its connection fails. */
  private String withoutProxy() {
    long skipped = skippedIfShared(NO_CONNECTION);
    return skipped > 0
        ? "Not tested: lost, late and cut-off requests and replies ("
            + skipped
            + " tests need the kit's proxy). "
        : "";
  }

  /** The engine of a storage that is not shared dies with its process, which other tests kill. */
  private String without(String reason, String what) {
    return skippedIfShared(reason) > 0 ? "Not tested: " + what + ". " : "";
  }

  private long skippedIfShared(String reason) {
    boolean shared = facts.getOrDefault("capabilities", "").contains("SHARED");
    return results.stream()
        .filter(result -> shared && result.verdict() == Verdict.NOT_APPLICABLE)
        .filter(result -> result.detail().endsWith(reason))
        .count();
  }

  private String unfinished() {
    return results.stream()
        .filter(result -> result.verdict() == Verdict.NOT_RUN && !result.detail().isEmpty())
        .map(result -> " For " + result.test() + ", " + result.detail() + ".")
        .collect(Collectors.joining());
  }

  private String broken() {
    return results.stream()
        .filter(result -> result.verdict() == Verdict.BROKEN)
        .map(RuleResult::rule)
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /**
   * Writes {@code report.html}, {@code report.json} and {@code report.md}.
   *
   * @param directory created if missing
   */
  public void write(Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("report.html"), HtmlPage.of(this));
    Files.writeString(directory.resolve("report.md"), MarkdownPage.of(this));
    new ObjectMapper()
        .enable(SerializationFeature.INDENT_OUTPUT)
        .writeValue(directory.resolve("report.json").toFile(), this);
  }

  /** Reads the {@code report.json} that {@link #write} has written. */
  public static TckReport read(Path json) throws IOException {
    return new ObjectMapper().readValue(json.toFile(), TckReport.class);
  }
}
