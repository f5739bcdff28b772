package io.registrar.benchmark;

import io.registrar.benchmark.compare.Comparison;
import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcFiles;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Trial;
import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/**
 * Ends with status 1 if a comparison or a scenario other than a peer's failed, and 2 for a wrong
 * command line.
 */
public final class BenchmarkMain {
  private static final List<String> ONLY_AGAINST =
      List.of(
          "--against", "--against_agents", "--callers", "--rounds", "--blocks", "--turn_seconds");

  private BenchmarkMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    try {
      System.exit(execute(List.of(arguments)));
    } catch (CommandLine.ParameterException | IllegalArgumentException e) {
      System.err.println("benchmark: " + e.getMessage() + "; see --help");
      System.exit(2);
    } catch (IOException e) {
      System.err.println("benchmark: " + Causes.message(e));
      System.exit(1);
    }
  }

  private static int execute(List<String> arguments) throws IOException, InterruptedException {
    ResultTable table = ResultTable.load();
    BenchmarkOptions options = new BenchmarkOptions();
    CommandLine commandLine = new CommandLine(options);
    CommandLine.ParseResult parsed = commandLine.parseArgs(arguments.toArray(String[]::new));
    if (options.help) {
      commandLine
          .getCommandSpec()
          .usageMessage()
          .footer(
              "%nRows: " + String.join(" ", table.rowNames()),
              "%nScenarios: " + String.join(" ", table.scenarios(List.of())),
              "%nRows with --against: " + String.join(" ", Comparison.rowNames()),
              "Against etcd there is only http. The status is 0 if every row was measured,",
              "whatever its ratio. Example: bin/benchmark --against=HEAD~1 --callers=64 http");
      commandLine.usage(System.out);
      return 0;
    }
    if (options.version) {
      System.out.println(
          "benchmark " + BenchmarkMain.class.getPackage().getImplementationVersion());
      return 0;
    }
    options.validate();
    return options.compares() ? compare(options, parsed) : measure(table, options, parsed);
  }

  private static int compare(BenchmarkOptions options, CommandLine.ParseResult parsed)
      throws IOException, InterruptedException {
    if (parsed.hasMatchedOption("--seconds")) {
      throw new IllegalArgumentException("with --against, give --turn_seconds, not --seconds");
    }
    Comparison comparison = new Comparison(options);
    List<String> arguments = new ArrayList<>(comparison.prepare());
    if (!parsed.hasMatchedOption("--records")) {
      // Every turn then has its share of snapshots, instead of one turn in several all of one.
      arguments.add("--records=" + SampleAgents.FEW);
    }
    arguments.addAll(parsed.originalArgs());
    ScenarioRunner runner = new ScenarioRunner(options, arguments);
    ResultTable table = new ResultTable(comparison.table());
    run(runner, table, List.of(), heading(options, parsed));
    return runner.failures().isEmpty() ? 0 : 1;
  }

  private static int measure(
      ResultTable table, BenchmarkOptions options, CommandLine.ParseResult parsed)
      throws IOException, InterruptedException {
    for (String option : ONLY_AGAINST) {
      if (parsed.hasMatchedOption(option)) {
        throw new IllegalArgumentException(
            option + " is for a comparison; name the other side, as in --against=HEAD~1");
      }
    }
    for (String name : options.names) {
      if (table.scenarios(List.of(name)).isEmpty()) {
        throw new IllegalArgumentException("there is no row or scenario '" + name + "'");
      }
    }
    ScenarioRunner runner = new ScenarioRunner(options, parsed.originalArgs());
    run(runner, table, options.names, heading(options, parsed));
    RateChart.write(runner.figures(), Trial.checkout().resolve("benchmarks/target/rates.svg"));
    return runner.failures().keySet().stream().allMatch(ScenarioRunner::isPeer) ? 0 : 1;
  }

  private static String heading(BenchmarkOptions options, CommandLine.ParseResult parsed)
      throws IOException {
    return String.format(
        Locale.ROOT,
        "`%s` on %s.%nLoad average before the run: %s.",
        ("bin/benchmark " + String.join(" ", parsed.originalArgs())).strip(),
        ProcFiles.hardware(options.directory),
        ProcFiles.load());
  }

  private static void run(
      ScenarioRunner runner, ResultTable table, List<String> names, String heading)
      throws InterruptedException {
    long start = System.nanoTime();
    Runnable report =
        () -> {
          runner.stop();
          System.out.printf(
              Locale.ROOT,
              "%s The run took %.0f s.%n%n",
              heading,
              Measurements.secondsSince(start));
          System.out.println(table.render(names, runner.figures()));
          runner
              .failures()
              .forEach(
                  (name, reason) ->
                      System.out.println("\n`" + name + "` did not finish: " + reason));
        };
    // As a hook, so that an interrupted run prints what it has measured.
    Runtime.getRuntime().addShutdownHook(new Thread(report, "report"));
    for (String scenario : table.scenarios(names)) {
      runner.run(scenario);
    }
  }
}
