package io.registrar.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.campaign.embedder.KeyedWriter;
import io.registrar.campaign.embedder.KeyedWriter.Ending;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.sql.SqlServer;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Keyed writes at full rate, in terms that are shorter than the retention and have no other
 * machine's clock. Receipts and heap must stop growing.
 *
 * <p>Run it with {@code bin/test cluster-tests/campaign ReceiptsLevelOffTest
 * -Dreceipts.storages=log}. It takes at least ten minutes ({@code receipts.seconds}) on each of
 * {@code log} and {@code postgresql}, with a heap of 3 GB ({@code receipts.heap}).
 */
@Tag("long")
class ReceiptsLevelOffTest {
  private static final Duration LENGTH = seconds("receipts.seconds", 600);
  private static final Duration TERM = seconds("receipts.term", 20);
  private static final Duration RETENTION = seconds("receipts.retention", 30);

  /** Receipts may stay for so many retentions: a killed term may lose half of its time. */
  private static final int MOST_RETENTIONS = 2;

  /** The terms whose writes may have left receipts. */
  private static final int RECENT =
      (int) Math.ceil((double) MOST_RETENTIONS * RETENTION.toSeconds() / TERM.toSeconds());

  /** Steady growth would make the last third 1.67 times the middle one. */
  private static final double MOST_GROWTH = 1.3;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path home;

  private record Term(long writes, long millis, long receipts, long heapBytes) {}

  static List<String> storages() {
    return List.of(System.getProperty("receipts.storages", "log,postgresql").split(","));
  }

  @ParameterizedTest
  @MethodSource("storages")
  void receiptsAndHeapLevelOff(String storage) throws Exception {
    assertThat(storage).as("receipts.storages").isIn("log", "postgresql");
    if (storage.equals("log")) {
      run(storage, List.of("registry=replicated_log"));
      return;
    }
    try (SqlServer server = PostgresServer.startNew()) {
      run(
          storage,
          List.of(
              "registry=jdbc",
              "jdbc_url=" + server.url(server.createDatabase()),
              "jdbc_user=" + server.user(),
              "jdbc_password_file=" + server.passwordFile()));
    }
  }

  private void run(String storage, List<String> settings) throws Exception {
    List<Term> terms = new ArrayList<>();
    // The first third is for filling up, however slow the restarts are.
    for (Deadline end = Deadline.after(LENGTH); !end.hasPassed() || terms.size() < 3 * RECENT; ) {
      Ending ending = terms.size() % 2 == 0 ? Ending.CLOSE : Ending.HALT;
      Term term = lead(ending, settings);
      terms.add(term);
      List<Term> recent = terms.subList(Math.max(0, terms.size() - RECENT), terms.size());
      double retentions = term.receipts / (rate(recent) * RETENTION.toSeconds());
      System.out.printf(
          Locale.ROOT,
          "%s, term %d (%s): %d writes, %d receipts (%.2f times rate x retention), heap %d MiB%n",
          storage,
          terms.size(),
          ending,
          term.writes,
          term.receipts,
          retentions,
          term.heapBytes >> 20);
      // Rate times time, in a form that holds however the rate varies on a busy machine.
      assertThat((double) term.receipts)
          .as("receipts, against the writes of the last %d terms", RECENT)
          .isLessThanOrEqualTo(sum(recent, Term::writes));
      if (term.millis < RETENTION.toMillis()) {
        assertThat(term.receipts)
            .as("receipts, of which none of this term is due")
            .isGreaterThanOrEqualTo(term.writes);
      }
    }
    requireLevel("receipts", terms, Term::receipts);
    requireLevel("heap", terms, Term::heapBytes);
  }

  private static void requireLevel(String what, List<Term> terms, ToLongFunction<Term> measure) {
    int third = terms.size() / 3;
    List<Term> late = terms.subList(terms.size() - third, terms.size());
    List<Term> middle = terms.subList(terms.size() - 2 * third, terms.size() - third);
    double growth = sum(late, measure) / sum(middle, measure);
    // A machine that has become less busy writes more, and rightly keeps more. Some receipts are
    // from earlier terms.
    double faster = 0;
    for (int end = terms.size(); end > terms.size() - RECENT; end--) {
      double before = rate(terms.subList(end - 2 * third, end - third));
      faster = Math.max(faster, rate(terms.subList(end - third, end)) / before);
    }
    System.out.printf(
        Locale.ROOT,
        "%s, last third over middle: %.2f, at %.2f times the rate%n",
        what,
        growth,
        faster);
    assertThat(growth)
        .as(what + " of the last third over the middle one")
        .isLessThanOrEqualTo(MOST_GROWTH * Math.max(1, faster));
  }

  private Term lead(Ending ending, List<String> settings) throws Exception {
    Path report = home.resolve("report");
    Path log = home.resolve("master.log");
    Files.deleteIfExists(report);
    Stream<String> command =
        Stream.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx" + System.getProperty("receipts.heap", "3g"),
            "-XX:+ExitOnOutOfMemoryError",
            "-cp",
            System.getProperty("java.class.path"),
            KeyedWriter.class.getName(),
            Files.createDirectories(home.resolve("work")).toString(),
            report.toString(),
            TERM.toString(),
            RETENTION.toString(),
            ending.name());
    Process master =
        new ProcessBuilder(Stream.concat(command, settings.stream()).toList())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    try {
      assertThat(master.waitFor(TERM.plusMinutes(5).toSeconds(), TimeUnit.SECONDS))
          .as("the master ends; see %s", log)
          .isTrue();
      assertThat(master.exitValue()).as("the master's status; see %s", log).isZero();
    } finally {
      master.destroyForcibly().waitFor();
    }
    long[] all =
        Stream.of(Files.readString(report).split(" ")).mapToLong(Long::parseLong).toArray();
    return new Term(all[0], all[1], all[2], all[3]);
  }

  /** In writes a second of writing, since the time between terms does not count for expiry. */
  private static double rate(List<Term> terms) {
    return sum(terms, Term::writes) / (terms.size() * TERM.toSeconds());
  }

  private static double sum(List<Term> terms, ToLongFunction<Term> measure) {
    return terms.stream().mapToLong(measure).sum();
  }

  private static Duration seconds(String property, long usual) {
    return Duration.ofSeconds(Long.getLong(property, usual));
  }
}
