package io.registrar.campaign.ioerrors;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lists the sites at which masters touch their files, and fails each.
 *
 * <p>The test needs Linux and gcc, and preloads a library into real electors. A site is a call, a
 * file and a thread in one phase of a master's life. The test fails each site once and for a few
 * seconds, under {@code STANDBY} and {@code EXIT}. It covers a log of one with and without an
 * election, a leader and a standby of three, and both engines of LevelDB.
 *
 * <p>Within 30 s after the disk works again, the master writes, or has ended. To stay out of order
 * is a failure. The message of an end names the file and the cause, and advises no repair of sound
 * files. Where an engine of LevelDB drops the cause, the message names the call. If a commit times
 * out behind a table that the native engine cannot write, its {@code LOG} names both. The next
 * start has every acknowledged write, and no refused one. No thread spins, and no thread or open
 * file outlives the elector.
 *
 * <p>With {@code -Dio.pairs}, a second call fails while the master handles the first. The native
 * engine is known to fail some of those cases, so choose others with {@code -Dio.setUps}.
 *
 * <p>{@code -Dio.atOnce} sets how many cases run side by side (32). The library cannot fail a store
 * into mapped memory, {@code fstat}, or the {@code fread} of native LevelDB. It fails a {@code
 * close} only if the file was open for writing. No case has a power loss after an error.
 */
@Tag("long")
class AllIoErrorsTest {
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aFailedCallLosesNothingAndTheMasterComesBack(@TempDir Path directory) throws IOException {
    Bench bench = new Bench(directory);
    Map<Site, Integer> sites = withoutRepeats(bench.survey(setUps()));
    List<Case> all = new ArrayList<>();
    boolean pairs = Boolean.getBoolean("io.pairs");
    sites.forEach(
        (site, calls) -> all.addAll(pairs ? Case.pairsAt(site, calls) : Case.allAt(site, calls)));
    // This also mixes the cases that compute with those that wait.
    Collections.shuffle(all, new Random(ThisRun.seed(1)));
    Map<String, Integer> byCall = new TreeMap<>();
    sites.keySet().forEach(site -> byCall.merge(site.call(), 1, Integer::sum));
    System.out.println(sites.size() + " sites with " + all.size() + " cases; by call: " + byCall);

    List<Case> cases = all.stream().limit(ThisRun.cases(all.size())).toList();
    List<Verdict> verdicts = bench.judge(Lives.Job.TRY, cases);

    Bench.requireNone(verdicts, Verdict::breaksTheRule);
    // Some calls depend on timing, but a library that strikes seldom would prove nothing.
    assertThat(verdicts.stream().filter(it -> it.outcome() == Verdict.Outcome.NOT_REACHED).count())
        .as("the cases whose call was not made")
        .isLessThanOrEqualTo(cases.size() / 4);
  }

  private static List<SetUp> setUps() {
    String names = System.getProperty("io.setUps", "").toUpperCase(Locale.ROOT);
    return names.isEmpty()
        ? List.of(SetUp.values())
        : Stream.of(names.split(",")).map(SetUp::valueOf).toList();
  }

  /** The large writes come by the sites of the small ones again, which cost less to reach. */
  private static Map<Site, Integer> withoutRepeats(Map<Site, Integer> sites) {
    Map<Site, Integer> kept = new LinkedHashMap<>(sites);
    for (Site site : sites.keySet()) {
      // A segment also takes snapshots, so it is failed in both.
      if (site.phase() == Phase.COMMIT && !site.file().contains("segment")) {
        for (Phase large : List.of(Phase.BULK, Phase.AGED)) {
          kept.remove(new Site(site.setUp(), large, site.call(), site.file(), site.thread()));
        }
      }
    }
    return kept;
  }
}
