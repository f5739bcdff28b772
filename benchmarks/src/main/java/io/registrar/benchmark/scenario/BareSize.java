package io.registrar.benchmark.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.SyncBaseline;
import io.registrar.benchmark.harness.Trial;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * What size costs without Registrar: records in a {@link HashMap}, and each batch of changes synced
 * to LevelDB or to a plain file. The file is never compacted.
 */
final class BareSize {
  enum Engine {
    LEVELDB,
    FILE
  }

  private final Map<String, byte[]> records = new HashMap<>();
  private final SampleAgents agents;
  private long next;

  private BareSize(SampleAgents agents) {
    this.agents = agents;
  }

  static void run(Trial trial, Engine engine) throws Exception {
    int many = 10 * trial.options().records;
    Subprocess large = start(trial.directory().resolve("large"), engine, many);
    SizeScenario.takeTurns(trial, large, start(trial.directory().resolve("small"), engine, 1000));
    if (engine == Engine.LEVELDB) {
      Subprocess.stopAll();
      List<String> store = List.of(trial.directory().resolve("large").toString());
      trial.report(
          "hashed",
          StartScenario.median(
              1,
              many,
              () -> Subprocess.java(List.of(StartScenario.HASHING), BareLevelDb.class, store)));
    }
  }

  private static Subprocess start(Path directory, Engine engine, int count) throws IOException {
    Subprocess writer =
        Subprocess.java(
            BareSize.class,
            List.of(
                Files.createDirectory(directory).toString(),
                engine.name(),
                Integer.toString(count)));
    writer.readLine();
    return writer;
  }

  public static void main(String[] arguments) throws IOException {
    BareSize writer = new BareSize(new SampleAgents(Integer.parseInt(arguments[2])));
    Path directory = Path.of(arguments[0]);
    if (Engine.valueOf(arguments[1]) == Engine.FILE) {
      try (SyncBaseline file = new SyncBaseline(directory)) {
        writer.serve(
            changes -> file.sync(changes.values().stream().mapToInt(value -> value.length).sum()));
      }
    } else {
      try (DB db =
          JniDBFactory.factory.open(
              directory.toFile(), new Options().compressionType(CompressionType.NONE))) {
        writer.serve(changes -> commit(db, changes));
      }
    }
  }

  private static void commit(DB db, Map<String, byte[]> changes) throws IOException {
    try (WriteBatch batch = db.createWriteBatch()) {
      changes.forEach((id, value) -> batch.put(id.getBytes(UTF_8), value));
      db.write(batch, new WriteOptions().sync(true));
    }
  }

  private void serve(Sink sink) throws IOException {
    while (next < agents.count()) {
      sink.commit(change(1000));
    }
    System.out.println("ready");
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      String[] words = line.split(" ");
      double seconds = Double.parseDouble(words[1]);
      long first = next;
      long start = System.nanoTime();
      while (Measurements.secondsSince(start) < seconds) {
        sink.commit(change(Integer.parseInt(words[0])));
      }
      System.out.println((next - first) / Measurements.secondsSince(start));
    }
  }

  private Map<String, byte[]> change(int count) {
    Map<String, byte[]> changes = new HashMap<>();
    for (long end = next + count; next < end; next++) {
      String id = agents.id(next);
      byte[] value = agents.value(next);
      // An operation reads the record that it replaces.
      if (!Arrays.equals(records.put(id, value), value)) {
        changes.put(id, value);
      }
    }

    return changes;
  }

  private interface Sink {
    void commit(Map<String, byte[]> changes) throws IOException;
  }
}
