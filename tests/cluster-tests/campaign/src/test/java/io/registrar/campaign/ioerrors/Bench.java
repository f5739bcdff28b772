package io.registrar.campaign.ioerrors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/** Compiles the library, and runs {@link Lives} with it. */
final class Bench {
  private static final String SOURCE = "src/test/c/io-errors.c";

  private final Path root;
  private final Path library;

  Bench(Path directory) throws IOException {
    assumeTrue(OS.LINUX.isCurrentOs(), "it needs Linux");
    root = directory.toRealPath();
    library = root.resolve("io-errors.so");
    List<String> words =
        List.of("gcc", "-O1", "-shared", "-fPIC", "-o", library.toString(), SOURCE, "-ldl");
    try (Program gcc = new Program("gcc", Command.of(words))) {
      assumeTrue(gcc.awaitExit() != 127, "it needs gcc");
      assertThat(gcc.awaitExit()).as("%s", gcc).isZero();
    }
  }

  /** The sites of these set-ups, each with the number of its calls in its phase. */
  Map<Site, Integer> survey(List<SetUp> setUps) throws IOException {
    List<String> lives = new ArrayList<>();
    for (SetUp setUp : setUps) {
      Stream.of(Phase.values())
          .filter(phase -> phase.occursIn(setUp))
          .forEach(phase -> lives.add(setUp + " " + phase));
    }
    Map<Site, Integer> sites = new TreeMap<>(Comparator.comparing(Site::toString));
    for (String line : run(Lives.Job.SURVEY, lives)) {
      Site site = Site.parse(line);
      // A child process closes the descriptors that it inherits.
      if (!site.thread().equals("jspawnhelper")) {
        sites.merge(withAStableThread(site), 1, Integer::sum);
      }
    }
    return sites;
  }

  /** Native LevelDB's one thread for compactions has the name of whichever thread started it. */
  private static Site withAStableThread(Site site) {
    boolean varies =
        site.thread().equals("Thread-N")
            || (site.setUp() == SetUp.NATIVE && site.phase() == Phase.BULK);
    return varies ? new Site(site.setUp(), site.phase(), site.call(), site.file(), "*") : site;
  }

  /** Cases for which the machine was too busy run once more at the end, and that verdict stands. */
  List<Verdict> judge(Lives.Job job, List<Case> cases) throws IOException {
    List<Verdict> verdicts = new ArrayList<>();
    List<Case> again = new ArrayList<>();
    for (Verdict first : judgeOnce(job, cases)) {
      if (first.outcome() == Verdict.Outcome.TOO_BUSY) {
        System.out.println("This case runs once more. " + first);
        again.add(first.tried());
      } else {
        verdicts.add(first);
      }
    }
    if (!again.isEmpty()) {
      verdicts.addAll(judgeOnce(job, again));
    }
    return verdicts;
  }

  private List<Verdict> judgeOnce(Lives.Job job, List<Case> cases) throws IOException {
    List<String> results = run(job, cases.stream().map(Case::toString).toList());
    assertThat(results).as("a verdict for each case").hasSameSizeAs(cases);
    return results.stream().map(Verdict::parse).toList();
  }

  private List<String> run(Lives.Job job, List<String> lines) throws IOException {
    Path file = Files.write(root.resolve("lives"), lines);
    List<String> options = new ArrayList<>();
    options.addAll(List.of("-Xmx3g", "-Xmn256m", "-XX:+UseTransparentHugePages"));
    options.add("-XX:TieredStopAtLevel=4"); // only the optimizing compiler hashes in hardware
    // The sample shares the machine with other tests, and its first lives start in a cold JVM.
    options.add("-Dio.atOnce=" + Integer.getInteger("io.atOnce", job == Lives.Job.INSIST ? 8 : 32));
    if (lines.size() > 1) { // the logs of many lives cannot be told apart
      options.add("-Dlogback.configurationFile=logback-off.xml");
    }
    // The causes are looked for in English.
    List<String> environment =
        List.of("env", "LD_PRELOAD=" + library, Lives.ROOT + "=" + root, "LC_ALL=C.UTF-8");
    Command command =
        Command.java(Lives.class, options, List.of(job.name(), file.toString()))
            .by(environment)
            .patience(Duration.ofHours(2));
    try (Program lives = new Program("io-errors", command)) {
      assertThat(lives.awaitExit()).as("%s", lives).isZero();
      if (lines.size() == 1) {
        System.out.println(lives.text());
      }
      return lives.after(Lives.RESULT);
    }
  }

  /** Prints the numbers, and fails with each verdict that is not acceptable. */
  static void requireNone(List<Verdict> verdicts, Predicate<Verdict> wrong) {
    Map<Verdict.Outcome, Integer> outcomes = new TreeMap<>();
    verdicts.forEach(it -> outcomes.merge(it.outcome(), 1, Integer::sum));
    long pairs =
        verdicts.stream()
            .filter(it -> it.tried().spread().isPair() && it.failedCalls() > 1)
            .count();
    System.out.println(verdicts.size() + " cases, " + pairs + " with both of a pair: " + outcomes);
    List<String> failed = verdicts.stream().filter(wrong).map(Verdict::toString).toList();
    if (!failed.isEmpty()) {
      throw new AssertionError(
          failed.size()
              + " of "
              + verdicts.size()
              + " cases failed:\n"
              + String.join("\n", failed));
    }
  }
}
