package io.registrar.benchmark.scenario;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcessorUse;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The time from starting a process until it holds all records. A reader prints one line at that
 * moment and then the number of records, so that checking them is not timed.
 */
final class StartScenario {
  private StartScenario() {}

  /** Times a reader without and with a class-data archive, as the installed programs use one. */
  static void run(Trial trial, StoreLocation location) throws Exception {
    RegistrarTarget.create(location, new SampleAgents(trial.options().records));
    Class<?> reader = StartScenario.class;
    List<String> arguments = location.arguments();
    int records = trial.options().records;
    int starts = trial.options().starts;
    Path archive = trial.directory().resolve("classes.jsa");
    ProcessorUse use = ProcessorUse.now();
    trial.report("start", median(starts, records, () -> Subprocess.java(reader, arguments)));
    trial.report("busy", use.shareSince());
    median(
        1,
        records,
        () -> Subprocess.java(List.of("-XX:ArchiveClassesAtExit=" + archive), reader, arguments));
    List<String> shared = List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive);
    trial.report(
        "shared", median(starts, records, () -> Subprocess.java(shared, reader, arguments)));
  }

  static void requireCount(Subprocess reader, int records) throws IOException {
    long found = (long) reader.readNumber();
    if (found != records) {
      throw new IllegalStateException("read " + found + " of " + records + " records");
    }
  }

  private static double median(int starts, int records, Callable<Subprocess> launch)
      throws Exception {
    Measurements seconds = new Measurements();
    for (int i = 0; i < starts; i++) {
      long start = System.nanoTime();
      Subprocess reader = launch.call();
      reader.readLine();
      seconds.add(Measurements.secondsSince(start));
      requireCount(reader, records);
      reader.process().waitFor();
    }
    return seconds.median();
  }

  /** The reader of a registry. */
  public static void main(String[] arguments) throws Exception {
    Registrar registrar = RegistrarTarget.recover(StoreLocation.parse(arguments));
    System.out.println("ready");
    System.out.println(RegistrarTarget.count(registrar));
    System.exit(0);
  }
}
