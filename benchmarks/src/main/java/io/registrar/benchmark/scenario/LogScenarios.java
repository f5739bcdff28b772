package io.registrar.benchmark.scenario;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Latencies;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcFiles;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.SlowSync;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import io.registrar.spi.Storage;
import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Callers in the leader of a replicated log. Each follower is a process that only replicates. */
public final class LogScenarios {
  private static final int DISK_RATE = 6300;
  private static final int DISK_CALLERS = 63;

  private final List<Process> followers = new ArrayList<>();
  private final List<StoreLocation> members;
  private final Registrar registrar;
  private final WriteLoad load;

  private LogScenarios(Trial trial, int size, int agents) throws Exception {
    members =
        size == 1
            ? List.of(StoreLocation.log(trial.directory()))
            : StoreLocation.members(trial, Loopback.freePorts(size));
    for (StoreLocation member : members.subList(1, size)) {
      followers.add(Subprocess.java(LogScenarios.class, member.arguments()).process());
    }
    registrar = RegistrarTarget.recover(members.get(0));
    load = new RegistrarTarget(registrar, new SampleAgents(agents)).filled();
  }

  /** Starts the members, and returns the load on their leader after its warm-up. */
  public static WriteLoad start(Trial trial, int size, int agents) throws Exception {
    WriteLoad load = new LogScenarios(trial, size, agents).load;
    load.warmUp(trial.options().warmUpSeconds * (size == 1 ? 1 : 2));
    return load;
  }

  static void callers(Trial trial, int size) throws Exception {
    UseScenario.measure(trial, start(trial, size, trial.options().records));
  }

  static void paced(Trial trial) throws Exception {
    start(trial, 3, SampleAgents.FEW).reportLatencies(trial);
  }

  /** There is no election, so the leader cannot hand over and keeps its slow disk throughout. */
  static void oneSlowDisk(Trial trial) throws Exception {
    LogScenarios log = new LogScenarios(trial, 3, SampleAgents.FEW);
    log.load.warmUp(2 * trial.options().warmUpSeconds);
    double seconds = trial.options().pacedSeconds / 2;
    Latencies all = new Latencies();
    for (int run = 0; run < Latencies.RUNS; run++) {
      all.add("-healthy", log.load.latencies(1_000, seconds));
      SlowSync.during(
          trial,
          ProcessHandle.current(),
          () -> all.add("-leader", log.load.latencies(1_000, seconds)));
      SlowSync.during(
          trial,
          log.followers.get(0).toHandle(),
          () -> all.add("-follower", log.load.latencies(1_000, seconds)));
      log.load.latencies(1_000, 2); // not counted, because the slow follower is catching up
    }
    all.report(trial);
  }

  /** Measured at a follower, because the leader's counter includes the entries that it sends. */
  static void bytesWritten(Trial trial, int agents) throws Exception {
    LogScenarios log = new LogScenarios(trial, 3, agents);
    Process follower = log.followers.get(0);
    // Enough for the log to be truncated more than once.
    long writes = 2L * trial.options().records + 4L * agents;
    long before = ProcFiles.io(follower, "wchar");
    log.load.submit(64, () -> log.load.position() < agents + writes);
    trial.report("bytes", (ProcFiles.io(follower, "wchar") - before) / (double) writes);
    trial.report("record", log.registrar.registry().sizeBytes() / (double) agents);
  }

  static void diskUse(Trial trial) throws Exception {
    LogScenarios log = new LogScenarios(trial, 3, SampleAgents.FEW);
    long peak = 0;
    long writes = 0;
    long start = System.nanoTime();
    while (Measurements.secondsSince(start) < trial.options().diskSeconds) {
      writes += DISK_CALLERS;
      long end = SampleAgents.FEW + writes;
      log.load.submit(DISK_CALLERS, () -> log.load.position() < end);
      for (StoreLocation member : log.members) {
        peak = Math.max(peak, size(member.directory().toFile()));
      }
      TimeUnit.NANOSECONDS.sleep(start + writes * 1_000_000_000 / DISK_RATE - System.nanoTime());
    }
    trial.report("peak", peak / 1e6);
    trial.report("rate", writes / Measurements.secondsSince(start));
    trial.report("state", log.registrar.registry().sizeBytes() / 1e6);
  }

  /** Uses {@link File}, which counts a segment that is deleted meanwhile as empty. */
  private static long size(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Arrays.stream(children).mapToLong(LogScenarios::size).sum();
  }

  /** A follower. */
  public static void main(String[] arguments) throws Exception {
    try (Storage member = StoreLocation.parse(arguments).source().open()) {
      Subprocess.exitWithParent();
    }
  }
}
