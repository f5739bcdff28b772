package io.registrar.benchmark;

import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcFiles;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/** Ends with status 1 if a scenario other than a peer's failed, and 2 for a wrong command line. */
public final class BenchmarkMain {
  private BenchmarkMain() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    ResultTable table = ResultTable.load();
    BenchmarkOptions options = new BenchmarkOptions();
    CommandLine commandLine = new CommandLine(options);
    commandLine
        .getCommandSpec()
        .usageMessage()
        .footer(
            "%nRows: " + String.join(" ", table.rowNames()),
            "%nScenarios: " + String.join(" ", table.scenarios(List.of())));
    try {
      commandLine.parseArgs(arguments);
      validate(options, table);
    } catch (CommandLine.ParameterException | IllegalArgumentException e) {
      System.err.println("benchmark: " + e.getMessage() + "; see --help");
      System.exit(2);
    }
    if (options.help) {
      commandLine.usage(System.out);
    } else if (options.version) {
      System.out.println(
          "benchmark " + BenchmarkMain.class.getPackage().getImplementationVersion());
    } else {
      System.exit(run(table, options, List.of(arguments)));
    }
  }

  private static void validate(BenchmarkOptions options, ResultTable table) {
    for (String name : options.names) {
      if (table.scenarios(List.of(name)).isEmpty()) {
        throw new IllegalArgumentException("there is no row or scenario '" + name + "'");
      }
    }
    if (options.records < 10 || options.starts < 1 || options.seconds <= 0) {
      throw new IllegalArgumentException(
          "--records must be at least 10, --starts and --seconds positive");
    }
    if (options.slowSyncMicros < 0 || options.pacedSeconds <= 0) {
      throw new IllegalArgumentException(
          "--slow_sync_micros must be at least 0, --paced_seconds positive");
    }
    if (!Files.isDirectory(options.directory)) {
      throw new IllegalArgumentException(options.directory + " is not a directory");
    }
  }

  private static int run(ResultTable table, BenchmarkOptions options, List<String> arguments)
      throws IOException, InterruptedException {
    String heading =
        String.format(
            Locale.ROOT,
            "`%s` on %s.%nLoad average before the run: %s.",
            ("bin/benchmark " + String.join(" ", arguments)).strip(),
            ProcFiles.hardware(options.directory),
            ProcFiles.load());
    long start = System.nanoTime();
    ScenarioRunner runner = new ScenarioRunner(options, arguments);
    Runnable report =
        () -> {
          runner.stop();
          System.out.printf(
              Locale.ROOT,
              "%s The run took %.0f s.%n%n",
              heading,
              Measurements.secondsSince(start));
          System.out.println(table.render(options.names, runner.figures()));
          runner
              .failures()
              .forEach(
                  (name, reason) ->
                      System.out.println("\n`" + name + "` did not finish: " + reason));
        };
    // As a hook, so that an interrupted run prints what it has measured.
    Runtime.getRuntime().addShutdownHook(new Thread(report, "report"));
    for (String scenario : table.scenarios(options.names)) {
      runner.run(scenario);
    }
    RateChart.write(runner.figures(), Trial.checkout().resolve("benchmarks/target/rates.svg"));
    return runner.failures().keySet().stream().allMatch(ScenarioRunner::isPeer) ? 0 : 1;
  }
}
