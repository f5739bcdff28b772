package io.registrar.benchmark.scenario;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;

/**
 * The time from starting a process until it holds all records. A reader prints one line at that
 * moment and then the number of records, so that checking them is not timed.
 */
final class StartScenario {
  private StartScenario() {}

  static void run(Trial trial, StoreLocation location) throws Exception {
    int records = trial.options().records;
    RegistrarTarget.create(location, new SampleAgents(records));
    Measurements seconds = new Measurements();
    for (int i = 0; i < trial.options().starts; i++) {
      long start = System.nanoTime();
      Subprocess reader = Subprocess.java(StartScenario.class, location.arguments());
      reader.readLine();
      seconds.add(Measurements.secondsSince(start));
      requireCount(reader, records);
      reader.process().waitFor();
    }
    trial.report("start", seconds.median());
  }

  static void requireCount(Subprocess reader, int records) throws IOException {
    long found = (long) reader.readNumber();
    if (found != records) {
      throw new IllegalStateException("read " + found + " of " + records + " records");
    }
  }

  /** The reader of a registry. */
  public static void main(String[] arguments) throws Exception {
    Registrar registrar = RegistrarTarget.recover(StoreLocation.parse(arguments));
    System.out.println("ready");
    System.out.println(RegistrarTarget.count(registrar));
    System.exit(0);
  }
}
