package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.turns.ComparedWork;
import java.io.IOException;
import java.util.Map;

/**
 * The entry point of a build's side in a comparison. It also runs with the jars of earlier builds,
 * so what it reaches may use only their API.
 */
public final class ComparedBuildMain {
  /** The property that makes callers write the built-in agent in place of a {@link Worker}. */
  public static final String BUILT_IN_AGENTS = "benchmark.builtInAgents";

  private ComparedBuildMain() {}

  public static void main(String[] arguments) throws IOException {
    Trial.runAndExit(
        Map.of(
            "log",
            trial -> ComparedWork.of(LogScenarios.start(trial, 3, trial.options().records)).serve(),
            "electors",
            trial -> ComparedWork.of(ElectorScenarios.start(trial)).serve(),
            "http",
            trial -> HttpScenario.workload(trial).serve(),
            "mariadb",
            trial -> serve(trial, StoreLocation.mariaDb(trial)),
            "postgres",
            trial -> serve(trial, StoreLocation.jdbc(trial))),
        arguments);
  }

  private static void serve(Trial trial, StoreLocation location) throws Exception {
    SampleAgents agents = new SampleAgents(trial.options().records);
    ComparedWork.of(new RegistrarTarget(RegistrarTarget.recover(location), agents).filled())
        .serve();
  }
}
