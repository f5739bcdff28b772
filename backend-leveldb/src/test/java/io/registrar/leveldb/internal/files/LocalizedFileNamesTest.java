package io.registrar.leveldb.internal.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.leveldb.TestStores;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LevelDB's files where the machine's language writes numbers in digits of its own. */
class LocalizedFileNamesTest {
  @TempDir Path work;
  private final Locale language = Locale.getDefault();
  private Path files;

  @BeforeEach
  void speakPersian() {
    files = TestStores.files(work);
    Locale.setDefault(Locale.forLanguageTag("fa-IR"));
  }

  @AfterEach
  void speakAsBefore() {
    Locale.setDefault(language);
  }

  @Test
  void thePortNamesItsFilesAsTheNativeLibraryDoes() throws Exception {
    Map<String, String> written = new TreeMap<>();
    for (String engine : List.of("java", "java", "native", "java")) {
      written.put("number " + written.size(), "by " + engine);
      write(engine, written);
      try (Storage storage = TestStores.open(work, "registry", engine);
          Snapshot snapshot = storage.read(TestStores.SOON)) {
        assertThat(TestStores.drain(snapshot)).isEqualTo(written);
      }
      assertThat(names()).allMatch(name -> name.chars().allMatch(c -> c < 128));
    }
  }

  private void write(String engine, Map<String, String> records) throws Exception {
    try (Storage storage = TestStores.open(work, "registry", engine);
        StorageSession session = TestStores.acquire(storage)) {
      for (Map.Entry<String, String> each : records.entrySet()) {
        session.commit(TestStores.put(each.getKey(), each.getValue()), TestStores.SOON);
      }
    }
  }

  private List<String> names() throws IOException {
    try (Stream<Path> found = Files.list(files)) {
      return found.map(file -> file.getFileName().toString()).toList();
    }
  }

  /** As version 0.1 left a store that the port had written. */
  private void renameInPersian() throws IOException {
    for (String name : names()) {
      Files.move(files.resolve(name), files.resolve(inPersian(name)));
    }
    Path current = files.resolve("CURRENT");
    Files.writeString(current, inPersian(Files.readString(current)));
  }

  private static String inPersian(String name) {
    StringBuilder text = new StringBuilder();
    name.chars().forEach(c -> text.append((char) (c >= '0' && c <= '9' ? c - '0' + 0x6f0 : c)));
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "native"})
  void aStoreInOtherDigitsIsOpenedAndGoesOn(String engine) throws Exception {
    Map<String, String> written = new TreeMap<>(TestStores.smallStore(work));
    renameInPersian();

    write(engine, Map.of("later", "1"));

    written.put("later", "1");
    assertThat(TestStores.contents(work)).isEqualTo(written);
    assertThat(names()).allMatch(name -> name.chars().allMatch(c -> c < 128));
  }

  @Test
  void storeOpensAfterACrashDuringRenaming() throws Exception {
    Map<String, String> written = TestStores.smallStore(work);
    String manifest = Files.readString(files.resolve("CURRENT")).strip();
    renameInPersian();
    Path hidden = files.resolve(inPersian(manifest));
    byte[] content = Files.readAllBytes(hidden);
    Files.write(files.resolve(manifest), new byte[] {1, 2, 3});

    assertThat(TestStores.contents(work)).as("its copy was not whole").isEqualTo(written);

    Files.write(hidden, content);
    assertThat(TestStores.contents(work)).as("only the old one was left").isEqualTo(written);
  }

  @Test
  void aDirectoryOfUnknownFilesIsNoEmptyStore() throws Exception {
    TestStores.smallStore(work);
    for (String name : names()) {
      if (name.endsWith(".sst")) {
        Files.move(files.resolve(name), files.resolve(name.replace("sst", "ldb")));
      } else if (!name.equals("CURRENT")) {
        Files.delete(files.resolve(name));
      }
    }
    List<String> before = names();

    assertThatThrownBy(() -> TestStores.open(work)).isInstanceOf(DamagedException.class);
    assertThat(names()).containsAll(before);
  }

  @Test
  void currentNamesAManifestThatIsOnDiskAtEveryStep() throws Exception {
    String manifest = "MANIFEST-000002";
    Files.writeString(work.resolve(inPersian(manifest)), "edits");
    Files.writeString(work.resolve("CURRENT"), inPersian(manifest));
    WatchedDisk disk = new WatchedDisk(work);

    LocalizedFileNames.rename(disk.root());

    assertThat(disk.steps())
        .containsSubsequence(
            "sync " + manifest,
            "sync .",
            "rename to CURRENT",
            "sync .",
            "delete " + inPersian(manifest),
            "sync .");
    assertThat(disk.atRisk()).isEmpty();
  }
}
