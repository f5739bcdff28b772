package io.registrar.benchmark.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcessorUse;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * A large registry against one of 1,000 records. Each has a process of its own, so the small one
 * does not pay for the other's heap, and they take turns. The other is suspended meanwhile, so that
 * each pays for its own compactions and garbage collection.
 */
final class SizeScenario {
  /** With 64 callers, enough to replace about every record, so that a compaction is included. */
  private static final int TURNS = 48;

  private static final int TURNS_OF_ONE_CALLER = 16;
  private static final String HEAP = "heap";
  private static final SampleAgents FEW = new SampleAgents(1000);

  private SizeScenario() {}

  static void run(Trial trial, Function<Path, StoreLocation> storage, String... jvmOptions)
      throws Exception {
    SampleAgents many = new SampleAgents(10 * trial.options().records);
    StoreLocation largeStore = storage.apply(trial.directory().resolve("large"));
    StoreLocation smallStore = storage.apply(trial.directory().resolve("small"));
    RegistrarTarget.create(largeStore, many);
    RegistrarTarget.create(smallStore, FEW);

    ProcessorUse use = ProcessorUse.now();
    long start = System.nanoTime();
    Subprocess large =
        Subprocess.java(List.of(jvmOptions), SizeScenario.class, largeStore.arguments());
    large.readLine();
    double recovery = Measurements.secondsSince(start);
    trial.report("busy", use.shareSince());
    StartScenario.requireCount(large, many.count());
    trial.report("start", recovery);
    Subprocess small =
        Subprocess.java(List.of(jvmOptions), SizeScenario.class, smallStore.arguments());
    small.readLine();
    StartScenario.requireCount(small, FEW.count());

    takeTurns(trial, large, small);
    // Last, because a full collection shrinks the heap and would slow the writes after it.
    trial.report(HEAP, large.ask(HEAP) / many.count());
  }

  /** Reports the rates of two processes that answer "CALLERS SECONDS" with one. */
  private static void takeTurns(Trial trial, Subprocess large, Subprocess small)
      throws IOException {
    for (int callers : List.of(64, 1)) {
      String warmUp = callers + " " + trial.options().warmUpSeconds;
      askAlone(large, small, warmUp);
      askAlone(small, large, warmUp);
      String turn = callers + " " + trial.options().seconds / 8;
      int turns = callers == 1 ? TURNS_OF_ONE_CALLER : TURNS;
      double largeRate = 0;
      double smallRate = 0;
      for (int i = 0; i < turns; i++) {
        largeRate += askAlone(large, small, turn) / turns;
        smallRate += askAlone(small, large, turn) / turns;
      }
      trial.report("large" + callers, largeRate);
      trial.report("small" + callers, smallRate);
      trial.report("extra" + callers, 1e6 / largeRate - 1e6 / smallRate);
    }
  }

  private static double askAlone(Subprocess registry, Subprocess other, String request)
      throws IOException {
    other.signal("STOP");
    try {
      return registry.ask(request);
    } finally {
      other.signal("CONT");
    }
  }

  /** Answers "CALLERS SECONDS" with a rate, and "heap" with the bytes in use. */
  public static void main(String[] arguments) throws Exception {
    Registrar registrar = RegistrarTarget.recover(StoreLocation.parse(arguments));
    System.out.println("ready");
    int count = (int) RegistrarTarget.count(registrar);
    System.out.println(count);
    WriteLoad load = new WriteLoad(new RegistrarTarget(registrar, new SampleAgents(count)), count);
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      if (line.equals(HEAP)) {
        System.gc();
        System.out.println(Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
      } else {
        String[] words = line.split(" ");
        System.out.println(load.rate(Integer.parseInt(words[0]), Double.parseDouble(words[1])));
      }
    }
    System.exit(0);
  }
}
