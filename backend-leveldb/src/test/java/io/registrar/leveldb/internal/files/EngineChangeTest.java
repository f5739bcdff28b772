package io.registrar.leveldb.internal.files;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leveldb.TestStores;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one build of LevelDB has written, and merged, the other one opens. */
class EngineChangeTest {
  /** The port merges tables once there are four that are not merged yet; each opening makes one. */
  private static final int OPENINGS = 40;

  @TempDir Path work;
  private final Map<String, String> contents = new TreeMap<>();

  @BeforeEach
  void mergeWithThePort() throws Exception {
    for (int i = 0; i < OPENINGS && miscounted() == null; i++) {
      try (Storage storage = TestStores.open(work, "registry", "java");
          StorageSession session = TestStores.acquire(storage)) {
        for (String id : new String[] {"again", "number " + i}) {
          session.commit(TestStores.put(id, "written by opening " + i), TestStores.SOON);
          contents.put(id, "written by opening " + i);
        }
      }
    }
    assertThat(miscounted()).describedAs("a table whose size the port noted wrongly").isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "native"})
  void storeCompactedByTheJavaEngineOpensComplete(String engine) throws Exception {
    for (int i = 0; i < 2; i++) {
      try (Storage storage = TestStores.open(work, "registry", engine);
          Snapshot snapshot = storage.read(TestStores.SOON)) {
        assertThat(TestStores.drain(snapshot)).isEqualTo(contents);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "native"})
  void aTableThatAPowerCutLeftWithItsUnusedSpaceOpensComplete(String engine) throws Exception {
    Path table = requireNonNull(miscounted());
    TestStores.open(work, "registry", "native").close();
    byte[] allocated = Arrays.copyOf(Files.readAllBytes(table), 65_536);
    Files.write(table, allocated);

    storeCompactedByTheJavaEngineOpensComplete(engine);
  }

  @Test
  void otherBytesAfterATableAreDamage() throws Exception {
    Path table = requireNonNull(miscounted());
    TestStores.open(work, "registry", "native").close();
    Files.write(table, new byte[] {0, 1, 0}, StandardOpenOption.APPEND);

    assertThatThrownBy(() -> StoreCheck.run(table.getParent()))
        .isInstanceOf(DamagedException.class);
  }

  @Test
  void everyByteOfACompactedTableIsCheckedBeforeAndAfterRepair() throws Exception {
    Path table = requireNonNull(miscounted());
    long written = Files.size(table);
    assertThatNoByteCanBeChangedOrCutOff(table);
    TestStores.open(work, "registry", "native").close();
    assertThat(miscounted()).isNull();
    assertThat(Files.size(table)).isEqualTo(written + TablePadding.BYTES);
    assertThatNoByteCanBeChangedOrCutOff(table);
  }

  private static void assertThatNoByteCanBeChangedOrCutOff(Path table) throws Exception {
    byte[] whole = Files.readAllBytes(table);
    for (int at = 0; at < whole.length; at++) {
      byte[] flipped = whole.clone();
      flipped[at] ^= (byte) (1 << at % 8);
      for (byte[] changed : List.of(flipped, Arrays.copyOf(whole, at))) {
        Files.write(table, changed);
        assertThatThrownBy(() -> StoreCheck.run(table.getParent()))
            .describedAs("byte %d of %d", at, whole.length)
            .isInstanceOf(DamagedException.class)
            .hasMessageContaining(table.getFileName().toString());
      }
    }
    Files.write(table, whole);
  }

  /** A table that is not as long as the manifest says; null if there is none. */
  private @Nullable Path miscounted() throws Exception {
    Path files = TestStores.files(work);
    if (!Files.exists(files)) {
      return null;
    }
    Manifest manifest = new Manifest();
    Path current = files.resolve(Files.readString(files.resolve("CURRENT")).strip());
    for (byte[] edit : LogRecords.read(Files.readAllBytes(current)).records()) {
      manifest.apply(edit);
    }
    for (Map.Entry<Long, Long> table : manifest.tables().entrySet()) {
      Path file = files.resolve(String.format(Locale.ROOT, "%06d.sst", table.getKey()));
      if (Files.size(file) != table.getValue()) {
        return file;
      }
    }
    return null;
  }
}
