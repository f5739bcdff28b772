package io.registrar.benchmark.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Trial;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;

/** A fresh process reads the records from native LevelDB, without decoding them. */
final class BareLevelDb {
  private BareLevelDb() {}

  static void run(Trial trial) throws Exception {
    SampleAgents agents = new SampleAgents(trial.options().records);
    File directory = trial.directory().resolve("db").toFile();
    try (DB db = JniDBFactory.factory.open(directory, new Options())) {
      for (int i = 0; i < agents.count(); i++) {
        db.put(agents.id(i).getBytes(UTF_8), agents.value(i));
      }
    }
    StartScenario.report(trial, BareLevelDb.class, List.of(directory.toString()));
  }

  public static void main(String[] arguments) throws IOException {
    List<Map.Entry<byte[], byte[]>> records = new ArrayList<>();
    try (DB db = JniDBFactory.factory.open(new File(arguments[0]), new Options());
        DBIterator iterator = db.iterator()) {
      iterator.seekToFirst();
      iterator.forEachRemaining(records::add);
      StartScenario.finish(records, Map.Entry::getValue);
    }
  }
}
