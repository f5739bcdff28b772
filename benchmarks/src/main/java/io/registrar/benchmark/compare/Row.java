package io.registrar.benchmark.compare;

import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.scenario.ComparedBuildMain;
import io.registrar.benchmark.turns.Side;
import io.registrar.benchmark.turns.Turns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A path of a write that can be compared.
 *
 * @param label selects it on the command line
 * @param system the scenario of each build's side
 * @param warmUps how many times {@code --warm_up_seconds} its processes need
 */
public record Row(String label, String system, int warmUps) {
  public static final Row HTTP = new Row("http", "http", 4);
  static final List<Row> ALL =
      List.of(
          new Row("log", "log", 2),
          new Row("slow-log", "log", 2),
          new Row("electors", "electors", 2),
          HTTP,
          new Row("mariadb", "mariadb", 2),
          new Row("postgres", "postgres", 2));

  /** The names of the two sides. */
  static final String THIS = "this";

  public static final String OTHER = "other";

  /** The scenario that compares two builds. Any scenario's name asks for a slow disk alike. */
  String scenario() {
    return label.replace(system, "compare-" + system);
  }

  public static boolean isScenario(String name) {
    return ALL.stream().anyMatch(row -> row.scenario().equals(name));
  }

  /** The entry point of those scenarios. */
  public static void main(String[] arguments) throws IOException {
    Row row = ALL.stream().filter(it -> it.scenario().equals(arguments[0])).findAny().orElseThrow();
    Trial.runAndExit(
        Map.of(
            row.scenario(),
            trial ->
                row.run(
                    trial,
                    new Build(Path.of(trial.options().otherCheckout))
                        .sideCompiledInto(
                            trial.directory().resolve("callers"),
                            OTHER,
                            row.system,
                            "-D"
                                + ComparedBuildMain.BUILT_IN_AGENTS
                                + "="
                                + trial.options().againstAgents))),
        arguments);
  }

  /** Measures this build and the other side in turns. */
  public void run(Trial trial, Side other) throws IOException, InterruptedException {
    BenchmarkOptions options = trial.options();
    new Turns(
            options.callers,
            options.records,
            options.rounds,
            options.blocks,
            options.turnSeconds,
            warmUps * options.warmUpSeconds,
            0)
        .run(trial, List.of(new Build(Trial.checkout()).side(THIS, system), other));
  }
}
