package io.registrar.benchmark.scenario;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcessorUse;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.record.Agent;
import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The time from starting a process until it holds all records. A reader prints one line at that
 * moment and then the number of records, so that checking them is not timed.
 */
final class StartScenario {
  private static final String HASH_PROPERTY = "benchmark.hash";

  /** Has a bare reader also take each record's SHA-256, as a recovery must to check the digest. */
  static final String HASHING = "-D" + HASH_PROPERTY + "=true";

  private StartScenario() {}

  static void run(Trial trial, StoreLocation location) throws Exception {
    RegistrarTarget.create(location, new SampleAgents(trial.options().records));
    report(trial, StartScenario.class, location.arguments());
  }

  /** Times a reader without and with a class-data archive, as the installed programs use one. */
  static void report(Trial trial, Class<?> reader, List<String> arguments) throws Exception {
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
    if (reader != StartScenario.class) {
      List<String> hashing = Stream.concat(shared.stream(), Stream.of(HASHING)).toList();
      trial.report(
          "hashed", median(starts, records, () -> Subprocess.java(hashing, reader, arguments)));
    }
  }

  static void requireCount(Subprocess reader, int records) throws IOException {
    long found = (long) reader.readNumber();
    if (found != records) {
      throw new IllegalStateException("read " + found + " of " + records + " records");
    }
  }

  static double median(int starts, int records, Callable<Subprocess> launch) throws Exception {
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

  /** Called by a reader that holds all records. */
  static void finish(LongSupplier count) {
    System.out.println("ready");
    System.out.println(count.getAsLong());
    System.exit(0);
  }

  /** Called by a bare reader that holds all records. */
  static <R> void finish(Collection<R> records, Function<R, byte[]> value) {
    if (Boolean.getBoolean(HASH_PROPERTY)) {
      RecordKey key = new RecordKey("agent", "a1000000000");
      System.err.println(
          records.parallelStream()
              .map(one -> Digest.of(key, value.apply(one)))
              .reduce(Digest.EMPTY, Digest::plus));
    }
    finish(() -> records.stream().filter(one -> value.apply(one).length > 0).count());
  }

  /** The reader of a registry. */
  public static void main(String[] arguments) throws Exception {
    Registrar registrar = RegistrarTarget.recover(StoreLocation.parse(arguments));
    finish(() -> registrar.registry().all(Agent.TYPE).count());
  }
}
