package io.registrar.leveldb;

import static io.registrar.leveldb.TestStores.SOON;
import static io.registrar.leveldb.TestStores.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leveldb.internal.engine.EngineChoice;
import io.registrar.leveldb.internal.engine.Engines;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.InUseException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LevelDbStorageTest {
  @TempDir Path work;

  @ParameterizedTest
  @ValueSource(strings = {"native", "java"})
  void commitsEpochAndHeaderOutliveReopening(String engine) throws Exception {
    try (Storage storage = TestStores.open(work, "a", engine);
        StorageSession session = storage.acquire("m1", new Floor(5, 40), SOON)) {
      assertThat(session.epoch()).isEqualTo(6);
      assertThat(session.commit(put("x", "1"), SOON)).isEqualTo(41);
      assertThat(session.commit(put("y", ""), SOON)).isEqualTo(42);
      Batch delete = Batch.of(Header.EMPTY).delete(new RecordKey("agent", "x")).build();
      assertThat(session.commit(delete, SOON)).isEqualTo(43);
      assertThat(session.commit(put("z", "ä\n"), SOON)).isEqualTo(44);
    }
    try (Storage storage = TestStores.open(work, "a", engine);
        StorageSession session = storage.acquire("m1", Floor.NONE, SOON)) {
      assertThat(session.epoch()).isEqualTo(7);
      assertThat(session.snapshot().version()).isEqualTo(44);
      assertThat(session.snapshot().header()).isEqualTo(Header.of(new byte[] {'z'}));
      assertThat(TestStores.drain(session.snapshot())).isEqualTo(Map.of("y", "", "z", "ä\n"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"native", "java"})
  void eitherBuildOpensWhatTheOtherWrote(String second) throws Exception {
    String first = second.equals("native") ? "java" : "native";
    try (Storage storage = TestStores.open(work, "registry", first);
        StorageSession session = TestStores.acquire(storage)) {
      session.commit(put("x", "by " + first), SOON);
    }
    try (Storage storage = TestStores.open(work, "registry", second);
        StorageSession session = TestStores.acquire(storage)) {
      session.commit(put("y", "by " + second), SOON);
    }
    assertThat(TestStores.contents(work))
        .isEqualTo(Map.of("x", "by " + first, "y", "by " + second));
  }

  @Test
  void aLaterAcquireFences() throws Exception {
    try (Storage storage = TestStores.open(work)) {
      StorageSession earlier = TestStores.acquire(storage);
      StorageSession later = TestStores.acquire(storage);
      later.commit(put("x", "later"), SOON);
      assertThatThrownBy(() -> earlier.commit(put("x", "earlier"), SOON))
          .isInstanceOf(FencedException.class);
      assertThatThrownBy(() -> earlier.confirm(SOON)).isInstanceOf(FencedException.class);
      later.confirm(SOON);
      assertThat(TestStores.drain(storage.read(SOON))).isEqualTo(Map.of("x", "later"));
    }
  }

  @Test
  void aSnapshotStaysAsItIsWhileOthersCommit() throws Exception {
    try (Storage storage = TestStores.open(work);
        StorageSession session = TestStores.acquire(storage)) {
      session.commit(put("x", "1"), SOON);
      try (Snapshot snapshot = storage.read(SOON)) {
        session.commit(put("x", "2"), SOON);
        session.commit(put("y", "2"), SOON);
        assertThat(snapshot.version()).isEqualTo(1);
        assertThat(TestStores.drain(snapshot)).isEqualTo(Map.of("x", "1"));
        assertThat(snapshot.next()).isEmpty();
      }
    }
  }

  @Test
  void registriesWhoseNamesDifferInCaseOrDotsNeverMeet() throws Exception {
    List<String> names = List.of("a", "A", "a.b", "a_b", "a.", "+a".replace('+', '-'), "Aa", "aA");
    for (String name : names) {
      try (Storage storage = TestStores.open(work, name, "auto");
          StorageSession session = TestStores.acquire(storage)) {
        session.commit(put("name", name), SOON);
      }
    }
    for (String name : names) {
      try (Storage storage = TestStores.open(work, name, "auto")) {
        assertThat(TestStores.drain(storage.read(SOON))).isEqualTo(Map.of("name", name));
      }
    }
    assertThat(
            names.stream()
                .map(
                    n ->
                        StoreDirectory.directoryName(new io.registrar.spi.RegistryName(n))
                            .toLowerCase(Locale.ROOT)))
        .doesNotHaveDuplicates();
  }

  @Test
  void theSameProcessCannotOpenItTwiceAndTheAttemptDoesNoHarm() throws Exception {
    try (Storage storage = TestStores.open(work);
        StorageSession session = TestStores.acquire(storage)) {
      assertThatThrownBy(() -> TestStores.open(work))
          .isInstanceOf(InUseException.class)
          .hasMessageContaining("this process");
      session.commit(put("x", "1"), SOON);
    }
    assertThat(TestStores.contents(work)).isEqualTo(Map.of("x", "1"));
  }

  @Test
  void aStoreThatAnotherProgramHasOpenIsInUse() throws Exception {
    TestStores.smallStore(work);
    try (DB other =
        Engines.choose(EngineChoice.NATIVE, OptionSpelling.FLAGS).open(TestStores.files(work))) {
      // Within one process, only the same engine sees that lock.
      assertThatThrownBy(() -> TestStores.open(work, "registry", "native"))
          .isInstanceOf(InUseException.class)
          .message()
          .containsSubsequence("another program holds LevelDB's LOCK", "choose another", "stop it");
    }
    assertThatThrownBy(() -> openFailing("Unable to acquire lock on '/registry.db/LOCK'"))
        .isInstanceOf(InUseException.class);
  }

  @Test
  void pathContainingLockIsNotMistakenForInUse() {
    assertThatThrownBy(() -> openFailing("IO error: /block-storage/9.log: Too many open files"))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("Too many open files");
    assertThatThrownBy(() -> openFailing("Corruption: bad record in /block-storage/MANIFEST-8"))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("MANIFEST-8");
  }

  private void openFailing(String message) throws Exception {
    Path files = Files.createDirectories(TestStores.files(work));
    LevelDbStorage.open(
            TestStores.root(work),
            files,
            directory -> {
              throw new IOException(message);
            })
        .close();
  }

  @Test
  void aForeignDirectoryIsRefusedAndLeftAlone() throws Exception {
    Path foreign = Files.createDirectories(work.resolve("registry.leveldb"));
    Files.writeString(foreign.resolve("thesis.txt"), "mine");
    assertThatThrownBy(() -> TestStores.open(work))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("thesis.txt")
        .hasMessageContaining("--leveldb_path");
    assertThat(foreign.toFile().list()).containsExactly("thesis.txt");
  }

  @Test
  void anotherFormatIsRefused() throws Exception {
    TestStores.smallStore(work);
    Files.writeString(work.resolve("registry.leveldb/FORMAT"), "format 2\n");
    assertThatThrownBy(() -> TestStores.open(work))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("format 2");
  }

  @Test
  void fileInPlaceOfTheDirectoryIsRefused() throws Exception {
    Files.writeString(work.resolve("registry.leveldb"), "a file");
    assertThatThrownBy(() -> TestStores.open(work))
        .isInstanceOf(IncompatibleException.class)
        .message()
        .containsSubsequence("not a directory", "is mounted", "move it aside");
  }

  @Test
  void aDirectoryThatCannotBeMadeIsUnavailable() {
    assertThatThrownBy(() -> TestStores.open(Path.of("/proc/nowhere")))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("--leveldb_path");
  }

  @Test
  void aStoreWhoseCreationWasCutShortIsBegunAnew() throws Exception {
    Path files = Files.createDirectories(TestStores.files(work));
    Files.writeString(
        work.resolve("registry.leveldb/FORMAT"), "Registrar registries in LevelDB, format 1\n");
    Files.writeString(files.resolve("CURRENT"), "MANIFEST-000001\n");
    Files.write(files.resolve("MANIFEST-000001"), new byte[100]);
    try (Storage storage = TestStores.open(work);
        StorageSession session = TestStores.acquire(storage)) {
      assertThat(session.epoch()).isEqualTo(1);
    }
  }
}
