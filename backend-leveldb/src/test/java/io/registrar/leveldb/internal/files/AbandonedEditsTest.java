package io.registrar.leveldb.internal.files;

import static io.registrar.leveldb.TestStores.SOON;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.leveldb.TestStores;
import io.registrar.leveldb.internal.files.ManifestEdit.Place;
import io.registrar.leveldb.internal.javaengine.JavaEngineFileNames;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit that the native engine abandoned ruins no store, and excuses no deleted table. */
class AbandonedEditsTest {
  private static final Place GONE = new Place(1, 900);

  @TempDir private Path work;

  @ParameterizedTest
  @ValueSource(strings = {"java", "native"})
  void aStoreWhoseLastCompactionWasAbandonedStaysInOrderAndOpensWhole(String engine)
      throws Exception {
    Map<String, String> stored = TestStores.smallStore(work);
    List<byte[]> records;
    try (Storage storage = TestStores.open(work, "registry", "native")) {
      records = records();
      Manifest before = Manifest.of(records);
      List<Place> inputs = before.tables().keySet().stream().map(it -> new Place(0, it)).toList();
      records.add(EngineModel.edit(before.logNumber(), inputs, GONE));
      Files.write(manifest(), LogRecords.write(records), WRITE);
      assertThat(storage.deletedFile()).isEmpty();
    }
    Files.write(manifest(), LogRecords.write(records)); // the engine has cut it as it closed
    assertOpensWith(engine, stored);
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "native"})
  void aStoreWithARepeatedFlushOpensWhole(String engine) throws Exception {
    Map<String, String> stored = storeWithARepeatedFlush();
    assertOpensWith(engine, stored);
    assertOpensWith(engine, stored);
  }

  @Test
  void aTableThatSomebodyDeletedBesidesIsRefusedAndNothingChanges() throws Exception {
    storeWithARepeatedFlush();
    List<byte[]> records = records();
    long table = Collections.max(ManifestEdit.parse(records.get(2)).added().keySet());
    String name = JavaEngineFileNames.tableFileName(table);
    Files.delete(TestStores.files(work).resolve(name));
    assertThatThrownBy(() -> TestStores.open(work))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining(name);
    assertThat(records()).containsExactlyElementsOf(records);
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "native"})
  void noEditOfASoundEnginePassesForAbandoned(String engine) throws Exception {
    TestStores.smallStore(work);
    try (Storage storage = TestStores.open(work, "registry", engine);
        StorageSession session = TestStores.acquire(storage)) {
      for (int i = 0; i < 60; i++) {
        session.commit(TestStores.put("large " + i % 20, "x".repeat(1 << 20)), SOON);
      }
    }
    List<byte[]> records = records();
    assertThat(records).hasSizeGreaterThan(10);
    for (int end = 2; end <= records.size(); end++) {
      List<byte[]> then = records.subList(0, end);
      Manifest manifest = Manifest.of(then);
      for (long table : manifest.tables().keySet()) {
        Set<String> files = new HashSet<>(manifest.files());
        files.remove(JavaEngineFileNames.tableFileName(table));
        assertThat(AbandonedEdits.find(work, then, files)).isEmpty();
      }
    }
  }

  @Test
  void whatRemainsHoldsEveryWriteOnceWhicheverFileIsDeleted() throws Exception {
    long first = ThisRun.seed(1);
    int mended = 0;
    for (long seed = first; seed < first + ThisRun.cases(2_000); seed++) {
      var random = new Random(seed);
      var engine = new EngineModel();
      for (int steps = random.nextInt(12); steps > 0; steps--) {
        work(engine, random);
      }
      // The last work may be abandoned for good.
      attempt(engine, random.nextBoolean(), inputs(engine, random));
      engine.deleteObsoleteFiles();
      Optional<AbandonedEdits> found = AbandonedEdits.find(work, engine.records, engine.files);
      Manifest opened = Manifest.of(found.map(AbandonedEdits::others).orElse(engine.records));
      assertThat(engine.files).as("seed %d", seed).containsAll(opened.files());
      assertHoldsEveryWrite(engine, found, seed);
      mended += found.isPresent() ? 1 : 0;

      // Obsolete files may still be there, as behind an open snapshot.
      work(engine, random);
      for (String deleted : engine.files) {
        Set<String> rest = new HashSet<>(engine.files);
        rest.remove(deleted);
        found = AbandonedEdits.find(work, engine.records, rest);
        assertHoldsEveryWrite(engine, found, seed);
        if (found.isPresent()) {
          assertThat(rest)
              .as("seed %d", seed)
              .containsAll(Manifest.of(found.get().others()).files());
        }
      }
    }
    assertThat(mended).isPositive();
  }

  @Test
  void recordsAreWrittenAsTheEngineWritesThem() throws Exception {
    var random = new Random(1);
    try (Storage storage = TestStores.open(work, "registry", "native");
        StorageSession session = TestStores.acquire(storage)) {
      for (int i = 0; i < 20; i++) {
        session.commit(TestStores.put("a", "x".repeat(random.nextInt(100_000))), SOON);
      }
    }
    String name = JavaEngineFileNames.logFileName(Manifest.of(records()).logNumber());
    byte[] log = Files.readAllBytes(TestStores.files(work).resolve(name));
    assertThat(LogRecords.write(LogRecords.read(log).records())).isEqualTo(log);
    for (int left = 0; left < 10; left++) { // at the end of a block
      List<byte[]> records = List.of(new byte[LogRecords.BLOCK - 7 - left], new byte[] {1, 2, 3});
      assertThat(LogRecords.read(LogRecords.write(records)).records())
          .containsExactlyElementsOf(records);
    }
  }

  /** A flush or a compaction, which succeeds after some attempts. */
  private static void work(EngineModel engine, Random random) {
    List<Place> inputs = inputs(engine, random);
    while (random.nextInt(3) == 0) {
      attempt(engine, false, inputs);
      if (random.nextInt(3) == 0) {
        // A compaction goes on past a failed flush, and a flush comes before the next attempt.
        List<Place> other = inputs.isEmpty() ? inputs(engine, random) : List.of();
        attempt(engine, true, other);
      }
    }
    attempt(engine, true, inputs);
    if (random.nextBoolean()) {
      engine.deleteObsoleteFiles();
    }
  }

  /** None for a flush. */
  private static List<Place> inputs(EngineModel engine, Random random) {
    return engine.live.stream().filter(it -> random.nextInt(3) == 0).toList();
  }

  private static void attempt(EngineModel engine, boolean applied, List<Place> inputs) {
    if (inputs.isEmpty()) {
      engine.flush(applied);
    } else {
      engine.compact(applied, inputs);
    }
  }

  private static void assertHoldsEveryWrite(
      EngineModel engine, Optional<AbandonedEdits> found, long seed) throws Exception {
    if (found.isPresent()) {
      assertThat(engine.writes(Manifest.of(found.get().others())))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(engine.allWrites());
    }
  }

  /** The edit of an opening turns the log into a table, as a flush does. */
  private Map<String, String> storeWithARepeatedFlush() throws Exception {
    Map<String, String> stored = TestStores.smallStore(work);
    List<byte[]> records = records();
    assertThat(records).hasSize(2);
    records.add(1, EngineModel.edit(Manifest.of(records).logNumber(), List.of(), GONE));
    Files.write(manifest(), LogRecords.write(records));
    return stored;
  }

  private void assertOpensWith(String engine, Map<String, String> stored) throws Exception {
    try (Storage storage = TestStores.open(work, "registry", engine);
        Snapshot snapshot = storage.read(SOON)) {
      assertThat(TestStores.drain(snapshot)).isEqualTo(stored);
      assertThat(storage.deletedFile()).isEmpty();
    }
  }

  private List<byte[]> records() throws IOException {
    return new ArrayList<>(LogRecords.read(Files.readAllBytes(manifest())).records());
  }

  private Path manifest() throws IOException {
    Path files = TestStores.files(work);
    return files.resolve(Files.readString(files.resolve("CURRENT")).strip());
  }
}
