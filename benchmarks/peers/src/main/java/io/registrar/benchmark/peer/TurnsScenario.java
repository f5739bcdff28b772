package io.registrar.benchmark.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import io.registrar.benchmark.scenario.LogScenarios;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Three members of each system stay up and are loaded in turn, because the speed of a shared
 * machine drifts more between two runs than the systems differ.
 */
final class TurnsScenario {
  private static final int TURNS = 5;
  private static final String RATE = "rate ";

  /** Lets a snapshot that is under way end before the next system's turn. */
  private static final long PAUSE_MILLIS = 500;

  private TurnsScenario() {}

  static void run(Trial trial) throws Exception {
    BenchmarkOptions options = trial.options();
    // etcd syncs without the C library, so a slow disk would not reach it.
    List<String> names =
        System.getenv("LD_PRELOAD") == null
            ? List.of("log3", "jraft", "etcd")
            : List.of("log3", "jraft");
    Map<String, Subprocess> systems = new LinkedHashMap<>();
    for (String name : names) {
      Path directory = Files.createDirectory(trial.directory().resolve(name));
      Subprocess system =
          Subprocess.java(
              TurnsScenario.class,
              List.of(
                  name, directory.toString(), "" + options.records, "" + options.warmUpSeconds));
      rate(system, 1000, options.seconds);
      systems.put(name, system);
    }
    for (int callers : List.of(64, 1000)) {
      Map<String, Measurements> rates = new HashMap<>();
      for (int turn = 0; turn < TURNS; turn++) {
        for (Map.Entry<String, Subprocess> system : systems.entrySet()) {
          double rate = rate(system.getValue(), callers, options.seconds);
          System.err.println(system.getKey() + ", " + callers + " callers: " + rate);
          rates.computeIfAbsent(system.getKey(), name -> new Measurements()).add(rate);
        }
      }
      for (Map.Entry<String, Measurements> measured : rates.entrySet()) {
        trial.report(measured.getKey() + "-rate" + callers, measured.getValue().median());
      }
    }
  }

  private static double rate(Subprocess system, int callers, double seconds)
      throws IOException, InterruptedException {
    system.writeLine(callers + " " + seconds);
    String line = system.readLine();
    while (!line.startsWith(RATE)) { // the peers print to standard output too
      line = system.readLine();
    }
    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    return Double.parseDouble(line.substring(RATE.length()));
  }

  /** One system's leader. Answers each line of callers and seconds with a rate. */
  public static void main(String[] arguments) throws Exception {
    BenchmarkOptions options = new BenchmarkOptions();
    options.records = Integer.parseInt(arguments[2]);
    options.warmUpSeconds = Double.parseDouble(arguments[3]);
    Runtime.getRuntime().addShutdownHook(new Thread(Subprocess::stopAll));
    try {
      WriteLoad load = start(arguments[0], new Trial(Path.of(arguments[1]), options));
      BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ", -1);
        System.out.println(
            RATE + load.rate(Integer.parseInt(words[0]), Double.parseDouble(words[1])));
      }
    } catch (Exception e) { // the peers' threads would keep this process alive
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  private static WriteLoad start(String name, Trial trial) throws Exception {
    int records = trial.options().records;
    return switch (name) {
      case "etcd" -> EtcdScenario.start(trial);
      case "jraft" -> JraftScenario.start(trial, Loopback.freePorts(3), records, 0);
      default -> LogScenarios.start(trial, 3, records);
    };
  }
}
