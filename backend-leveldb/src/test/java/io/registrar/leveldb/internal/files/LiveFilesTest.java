package io.registrar.leveldb.internal.files;

import static io.registrar.leveldb.TestStores.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.internal.base.backend.EmptiedFile;
import io.registrar.leveldb.TestStores;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of an open store: which it needs, and how long it holds them. */
class LiveFilesTest {
  private static final String LARGE = "x".repeat(1 << 20);

  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({
    "java, *.log", "java, *.sst", "java, MANIFEST-*", "java, CURRENT",
    "native, *.log", "native, *.sst", "native, MANIFEST-*", "native, CURRENT"
  })
  void aDeletedFileIsNamedUntilItIsBack(String engine, String pattern) throws Exception {
    TestStores.smallStore(work);
    try (Storage storage = TestStores.open(work, "registry", engine)) {
      assertThat(storage.deletedFile()).isEmpty();
      Path file = first(pattern);
      Path aside = Files.move(file, work.resolve("aside"));
      assertThat(storage.deletedFile()).contains(file);
      Files.move(aside, file);
      assertThat(storage.deletedFile()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "native"})
  void aTableIsMissedAfterManyEditsOfTheManifest(String engine) throws Exception {
    try (Storage storage = TestStores.open(work, "registry", engine);
        StorageSession session = TestStores.acquire(storage)) {
      for (int i = 0; i < 120; i++) {
        session.commit(TestStores.put(i % 6 + "k".repeat(200), LARGE), SOON);
        assertThat(storage.deletedFile()).isEmpty();
      }
      for (Path table : all("*.sst")) {
        Files.deleteIfExists(table);
      }
      assertThat(storage.deletedFile().orElseThrow().toString()).endsWith(".sst");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void aChangedByteOfATableIsNeitherReadNorCompacted(int at) throws Exception {
    TestStores.smallStore(work);
    try (Storage storage = TestStores.open(work)) {
      Path table = first("*.sst");
      flip(table, at);
      assertThatThrownBy(
              () -> {
                try (StorageSession session = TestStores.acquire(storage)) {
                  for (int i = 0; i < 200; i++) {
                    session.commit(TestStores.put(i % 2 == 0 ? "a" : "z", LARGE), SOON);
                  }
                }
              })
          .isInstanceOf(StorageException.class)
          .hasMessageContaining(table + " is damaged");
      assertThat(storage.deletedFile()).contains(EmptiedFile.contentsOf(table));
    }
  }

  @Test
  void aSnapshotKeepsItsTablesAndNothingElseDoes() throws Exception {
    assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")));
    Map<String, String> stored = TestStores.smallStore(work);
    try (Storage storage = TestStores.open(work);
        StorageSession session = TestStores.acquire(storage)) {
      try (Snapshot early = storage.read(SOON)) {
        overwrite(session);
        assertThat(TestStores.drain(early)).isEqualTo(stored);
      }
      overwrite(session);
      // The engine closes a table before it deletes it.
      assertThat(openFiles()).noneMatch(it -> it.endsWith("(deleted)"));
    }
    assertThat(openFiles()).isEmpty();
  }

  @Test
  void theEnginesThreadsKeepNoJvmAlive() throws Exception {
    try (Storage storage = TestStores.open(work);
        StorageSession session = TestStores.acquire(storage)) {
      overwrite(session);
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(it -> it.getName().startsWith("leveldb-compaction"))
          .isNotEmpty()
          .allMatch(Thread::isDaemon);
    }
  }

  @Test
  void anInterruptedCallerWritesThroughNewLogsAndCompactions() throws Exception {
    try (Storage storage = TestStores.open(work);
        StorageSession session = TestStores.acquire(storage)) {
      Thread.currentThread().interrupt();
      try {
        overwrite(session);
      } finally {
        assertThat(Thread.interrupted()).isTrue();
      }
    }
    assertThat(TestStores.contents(work)).isEqualTo(Map.of("a", LARGE, "z", LARGE));
  }

  private static void overwrite(StorageSession session) throws StorageException {
    for (int i = 0; i < 40; i++) {
      session.commit(TestStores.put(i % 2 == 0 ? "a" : "z", LARGE), SOON);
    }
  }

  private static void flip(Path file, int at) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      long position = Math.floorMod(at, open.length());
      open.seek(position);
      int was = open.read();
      open.seek(position);
      open.write(was ^ 1);
    }
  }

  private Path first(String pattern) throws IOException {
    return all(pattern).stream().sorted().findFirst().orElseThrow();
  }

  private List<Path> all(String pattern) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(TestStores.files(work).toRealPath(), pattern)) {
      files.forEach(found::add);
    }
    return found;
  }

  private List<String> openFiles() throws IOException {
    List<String> found = new ArrayList<>();
    for (File descriptor : Objects.requireNonNull(new File("/proc/self/fd").listFiles())) {
      try {
        found.add(Files.readSymbolicLink(descriptor.toPath()).toString());
      } catch (NoSuchFileException closedMeanwhile) {
        found.add("");
      }
    }
    String home = work.toRealPath().toString();
    return found.stream().filter(it -> it.startsWith(home)).toList();
  }
}
