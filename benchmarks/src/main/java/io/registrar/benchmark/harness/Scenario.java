package io.registrar.benchmark.harness;

/** Starts one system with fresh data, measures it and reports the figures to the trial. */
@FunctionalInterface
public interface Scenario {
  void run(Trial trial) throws Exception;
}
