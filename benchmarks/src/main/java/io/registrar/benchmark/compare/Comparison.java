package io.registrar.benchmark.compare;

import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code --against} asks for: the other side, and the table that names the scenarios to run.
 */
public final class Comparison {
  public static final String ETCD_SCENARIO = "compare-etcd";
  private static final String ETCD = "etcd";

  private final BenchmarkOptions options;
  private final List<Row> rows;

  /**
   * @throws IllegalArgumentException if the options name a row that cannot be compared
   */
  public Comparison(BenchmarkOptions options) {
    this.options = options;
    List<Row> possible = againstEtcd() ? List.of(Row.HTTP) : Row.ALL;
    List<String> labels = possible.stream().map(Row::label).toList();
    for (String name : options.names) {
      if (!labels.contains(name)) {
        throw new IllegalArgumentException(
            "--against=" + options.against + " has no row '" + name + "', only " + labels);
      }
    }
    rows =
        possible.stream()
            .filter(row -> options.names.isEmpty() || options.names.contains(row.label()))
            .toList();
    // A master closes the agents' connections if they wait much longer for their turn.
    if (rows.contains(Row.HTTP) && options.turnSeconds > 10) {
      throw new IllegalArgumentException("--turn_seconds must be at most 10 for the row 'http'");
    }
    if (againstEtcd() && options.slowSync) {
      throw new IllegalArgumentException("--slow_sync would delay Registrar's syncs, not etcd's");
    }
    if (againstEtcd() && options.roundTripMillis > 0) {
      throw new IllegalArgumentException(
          "--round_trip_millis would delay Registrar's members, not etcd's");
    }
  }

  public static List<String> rowNames() {
    return Row.ALL.stream().map(Row::label).toList();
  }

  /**
   * Makes sure that both sides are built, and returns what to add to the scenarios' command line.
   *
   * @throws IllegalArgumentException if there is no such other side
   */
  public List<String> prepare() throws IOException, InterruptedException {
    new Build(Trial.checkout()).requireCurrent();
    return againstEtcd() ? List.of() : List.of("--other_checkout=" + other().checkout());
  }

  /** The lines of a Markdown table, with placeholders for the figures. */
  public List<String> table() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "| Row | Callers | Ratio of rates | Middle half | Rounds | Writes/s: this; other"
            + " | Processor time per write, µs: this; other | Its ratio |");
    lines.add("|---|---|---|---|---|---|---|---|");
    for (Row row : rows) {
      for (int callers : options.callers) {
        String cells =
            "{B-ratioN} | {B-lower-quartileN} to {B-upper-quartileN}"
                + " | {B-lowest-roundN} to {B-highest-roundN} | {A-rateN}; {B-rateN}"
                + " | {A-cpuN}; {B-cpuN} | {A-cpuN/B-cpuN} |";
        lines.add(
            "| "
                + row.label()
                + " | "
                + callers
                + " | "
                + cells
                    .replace("A-", scenario(row) + "." + Row.THIS + "-")
                    .replace("B-", scenario(row) + "." + Row.OTHER + "-")
                    .replace("N", Integer.toString(callers)));
      }
    }
    return lines;
  }

  private Build other() throws IOException, InterruptedException {
    Path directory = Path.of(options.against);
    if (!Files.isDirectory(directory)) {
      return BuildCache.ofUser(Trial.checkout()).of(options.against);
    }
    Build build = new Build(directory.toRealPath());
    build.requireCurrent();
    return build;
  }

  private String scenario(Row row) {
    return againstEtcd() ? ETCD_SCENARIO : row.scenario();
  }

  private boolean againstEtcd() {
    return options.against.equals(ETCD);
  }
}
