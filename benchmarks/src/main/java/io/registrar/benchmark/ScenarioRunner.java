package io.registrar.benchmark;

import io.registrar.benchmark.compare.Row;
import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.FileTree;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcFiles;
import io.registrar.benchmark.harness.SlowSync;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.scenario.Scenarios;
import io.registrar.internal.base.message.Causes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Runs each scenario in a process of its own, and collects figures and failures. */
final class ScenarioRunner {
  private static final String PEERS_MAIN = "io.registrar.benchmark.peer.PeerScenarios";

  /** Begins the name of any scenario that is to run on a slow disk. */
  private static final String SLOW = "slow-";

  private static final int CHART_SYSTEMS = 4;

  private final BenchmarkOptions options;
  private final List<String> arguments;
  private final Map<String, Double> figures = new ConcurrentHashMap<>();
  private final Map<String, String> failures = new ConcurrentSkipListMap<>();
  private final Lock running = new ReentrantLock();
  private volatile boolean stopped;

  ScenarioRunner(BenchmarkOptions options, List<String> arguments) {
    this.options = options;
    this.arguments = arguments;
    figures.put(ResultTable.OPTIONS + ".records", (double) options.records);
    figures.put(ResultTable.OPTIONS + ".large", options.records * 10.0);
  }

  static boolean isPeer(String scenario) {
    return mainClass(scenario).equals(PEERS_MAIN);
  }

  private static String mainClass(String scenario) {
    if (Scenarios.BY_NAME.containsKey(plain(scenario))) {
      return Scenarios.class.getName();
    }
    return Row.isScenario(scenario) ? Row.class.getName() : PEERS_MAIN;
  }

  static String plain(String scenario) {
    return scenario.replaceFirst("^" + SLOW, "");
  }

  Map<String, Double> figures() {
    return figures;
  }

  /** The reason for each scenario that did not finish. */
  Map<String, String> failures() {
    return failures;
  }

  /** Ends the current scenario, waits until its data is deleted, and lets no other begin. */
  void stop() {
    stopped = true;
    Subprocess.stopAll();
    running.lock();
    running.unlock();
  }

  void run(String scenario) throws InterruptedException {
    if (stopped) {
      return;
    }
    running.lock();
    long start = System.nanoTime();
    try {
      System.err.println(
          scenario + ", at a load of " + ProcFiles.load() + "; log: " + log(scenario));
      measure(scenario);
    } catch (IOException e) {
      failures.put(scenario, Causes.message(e).replaceAll("\\s+", " "));
    } finally {
      running.unlock();
    }
    System.err.printf(
        Locale.ROOT,
        "  %s (%.0f s)%n",
        failures.getOrDefault(scenario, "done"),
        Measurements.secondsSince(start));
  }

  private void measure(String scenario) throws IOException, InterruptedException {
    // Or the kernel writes back the build's files in the middle of some row, and stalls its syncs.
    if (Subprocess.server(List.of("sync")).waitFor() != 0) {
      throw new IOException("the command sync has failed");
    }
    List<String> command = Subprocess.javaCommand(classPath(scenario));
    Path directory = Files.createTempDirectory(options.directory.toAbsolutePath(), "benchmark-");
    // PostgreSQL may run as another user, who must reach its data.
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }
    Path figuresFile = Files.createFile(directory.resolve(Trial.FIGURES));
    Collections.addAll(
        command,
        "-Dbenchmark.checkout=" + Trial.checkout(),
        mainClass(scenario),
        plain(scenario),
        directory.toString());
    command.addAll(arguments);
    String log = log(scenario);
    try {
      ProcessBuilder builder = new ProcessBuilder(command);
      if (scenario.equals(Scenarios.ONE_SLOW_DISK)) {
        builder.environment().put("LD_PRELOAD", SlowSync.switched(directory));
      } else if (options.slowSync || scenario.startsWith(SLOW)) {
        builder.environment().put("LD_PRELOAD", SlowSync.always(directory, options.slowSyncMicros));
      }
      Process process =
          builder
              .redirectErrorStream(true)
              .redirectOutput(Trial.checkout().resolve(log).toFile())
              .start();
      long limit = parts(scenario) * options.timeoutSeconds;
      if (!process.waitFor(limit, TimeUnit.SECONDS)) {
        throw new IOException("timed out after " + limit + " s; see " + log);
      }
      if (process.exitValue() != 0) {
        Path failure = directory.resolve(Trial.FAILURE);
        String reason =
            Files.exists(failure)
                ? Files.readString(failure)
                : "exit status " + process.exitValue();
        throw new IOException(reason + "; see " + log);
      }
    } finally {
      Subprocess.stopAll();
      for (String line : Files.readAllLines(figuresFile)) {
        String[] words = line.split(" ");
        figures.put(scenario + "." + words[0], Double.valueOf(words[1]));
        System.err.println("  " + line);
      }
      FileTree.delete(directory);
    }
  }

  /** The time limit holds for each round of a comparison, and for each system of the chart. */
  private long parts(String scenario) {
    if (options.compares()) {
      return options.rounds;
    }
    return plain(scenario).equals("turns") ? CHART_SYSTEMS : 1;
  }

  private static String log(String scenario) {
    return "benchmarks/target/" + scenario + ".log";
  }

  /** The peers' libraries stay off Registrar's class path, where they would slow its start. */
  private static String classPath(String scenario) throws IOException {
    if (!isPeer(scenario)) {
      return System.getProperty("java.class.path");
    }
    Path jar = Trial.checkout().resolve("benchmarks/peers/target/benchmark-peers.jar");
    if (!Files.exists(jar)) {
      throw new IOException("the peers are not built; run mvn -Ppeers -DskipTests package");
    }
    return jar + File.pathSeparator + Files.readString(jar.resolveSibling("classpath")).strip();
  }
}
