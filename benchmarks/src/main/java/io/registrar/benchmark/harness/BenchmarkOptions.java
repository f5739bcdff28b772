package io.registrar.benchmark.harness;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line, which is passed on to the process of each scenario. */
@Command(
    name = "benchmark",
    showDefaultValues = true,
    sortOptions = false,
    description = {
      "Measures Registrar and its peers, and prints a Markdown table.",
      "With --against, compares this build with another, or with etcd, in short turns."
    })
public final class BenchmarkOptions {
  /** Below the capacity of a registrar's queue. */
  private static final int MOST_CALLERS = 5_000;

  @Parameters(
      paramLabel = "NAME",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Rows or single scenarios; all if none is named.")
  public List<String> names = new ArrayList<>();

  @Option(
      names = "--against",
      paramLabel = "OTHER",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description =
          "A commit, which is built once into the user's cache; the directory of a"
              + " built checkout, such as . for this one; or etcd.")
  public String against = "";

  @Option(
      names = "--against_agents",
      description =
          "With --against: the other side writes the built-in Agent, not a type of its own.")
  public boolean againstAgents;

  /** The build that {@link #against} was found to mean, for the process of a scenario. */
  @Option(names = "--other_checkout", hidden = true)
  public String otherCheckout = "";

  @Option(
      names = "--callers",
      split = ",",
      paramLabel = "N",
      description = "With --against: the numbers of callers or agents.")
  public List<Integer> callers = List.of(1, 64, 1000);

  @Option(names = "--rounds", description = "With --against: how often both sides start afresh.")
  public int rounds = 4;

  @Option(
      names = "--blocks",
      description = "With --against: blocks of four turns in a round, for each number of callers.")
  public int blocks = 6;

  @Option(names = "--turn_seconds", description = "With --against: duration of one turn.")
  public double turnSeconds = 0.5;

  @Option(
      names = "--records",
      description =
          "Agents in the registry, with --against "
              + SampleAgents.FEW
              + " unless given; the large one has ten times as many.")
  public int records = 100_000;

  @Option(
      names = "--seconds",
      description = "Duration of one measurement; a turn of the chart is three times as long.")
  public double seconds = 4;

  @Option(
      names = "--warm_up_seconds",
      description =
          "Warm-up; twice this for three members and in comparisons, four times for three HTTP masters.")
  public double warmUpSeconds = 8;

  @Option(
      names = "--paced_seconds",
      description = "Duration of each of the three runs at a fixed rate.")
  public double pacedSeconds = 12;

  @Option(
      names = "--slow_sync",
      description = "Delays the syncs of every scenario but etcd's, not only of slow-*.")
  public boolean slowSync;

  @Option(names = "--slow_sync_micros", description = "What a slow sync takes longer; needs cc.")
  public int slowSyncMicros = 2000;

  @Option(
      names = "--round_trip_millis",
      paramLabel = "MS",
      description =
          "What a round trip between the members of the log, and of SOFAJRaft, takes longer; with"
              + " --against, on both sides. Clients, other peers and other storages are not delayed.")
  public double roundTripMillis;

  @Option(names = "--starts", description = "Process starts of which the median is taken.")
  public int starts = 3;

  @Option(
      names = "--timeout_seconds",
      description = "Limit for one scenario, one round of a comparison or one system of the chart.")
  public int timeoutSeconds = 600;

  @Option(names = "--directory", description = "A directory on the disk to measure.")
  public Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(names = "--help", usageHelp = true, description = "Prints this text.")
  public boolean help;

  @Option(names = "--version", versionHelp = true, description = "Prints the version.")
  public boolean version;

  /**
   * @throws IllegalArgumentException if a value cannot be used
   */
  public void validate() {
    if (rounds < 1 || blocks < 1) {
      throw new IllegalArgumentException("--rounds and --blocks must be positive");
    }
    if (!(turnSeconds >= 0.05 && turnSeconds <= 60)) {
      throw new IllegalArgumentException("--turn_seconds must be from 0.05 to 60");
    }
    if (!(warmUpSeconds >= 0)) {
      throw new IllegalArgumentException("--warm_up_seconds must be at least 0");
    }
    if (callers.stream().anyMatch(it -> it < 1 || it > MOST_CALLERS)) {
      throw new IllegalArgumentException("--callers must be from 1 to " + MOST_CALLERS);
    }
    if (records < 10 || starts < 1 || seconds <= 0) {
      throw new IllegalArgumentException(
          "--records must be at least 10, --starts and --seconds positive");
    }
    if (slowSyncMicros < 0 || pacedSeconds <= 0) {
      throw new IllegalArgumentException(
          "--slow_sync_micros must be at least 0, --paced_seconds positive");
    }
    if (!(roundTripMillis >= 0 && roundTripMillis <= 500)) {
      throw new IllegalArgumentException("--round_trip_millis must be from 0 to 500");
    }
    if (!Files.isDirectory(directory)) {
      throw new IllegalArgumentException(directory + " is not a directory");
    }
  }

  public boolean compares() {
    return !against.isEmpty();
  }
}
