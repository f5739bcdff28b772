package io.registrar.leveldb;

import static io.registrar.leveldb.TestStores.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leveldb.internal.engine.EngineChoice;
import io.registrar.leveldb.internal.engine.Engines;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed file operation is taken neither for an absent file nor for damage. */
class FileErrorTest {
  @TempDir private Path work;
  private volatile @Nullable RuntimeException readFailure;

  @ParameterizedTest
  @ValueSource(strings = {"FORMAT", "*.db", "ACKNOWLEDGED", "CURRENT", "MANIFEST-*", "*.sst"})
  void aFileThatCannotBeExaminedFailsOnlyThatOpening(String name) throws Exception {
    Map<String, String> stored = TestStores.smallStore(work);
    boolean inRoot = name.equals("FORMAT") || name.equals("*.db");
    Path file = find(inRoot ? TestStores.root(work).path() : TestStores.files(work), name);
    hide(file);
    assertThatThrownBy(() -> TestStores.open(work))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContainingAll(file.toString(), "symbolic links");
    restore(file);
    assertThat(TestStores.contents(work)).isEqualTo(stored);
  }

  @ParameterizedTest
  @EnumSource(names = {"JAVA", "AUTO"})
  void noEngineFoundsAStoreOverOneThatItCannotExamine(EngineChoice choice) throws Exception {
    Map<String, String> stored = TestStores.smallStore(work);
    Path current = TestStores.files(work).resolve("CURRENT");
    Engines.Engine engine = Engines.choose(choice, OptionSpelling.FLAGS);
    Engines.Engine blind =
        directory -> {
          hide(current);
          return engine.open(directory);
        };
    assertThatThrownBy(() -> TestStores.open(work, blind))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("CURRENT");
    restore(current);
    assertThat(TestStores.contents(work)).isEqualTo(stored);
  }

  /** The native library takes a listing that fails half-way for a complete one. */
  @ParameterizedTest
  @ValueSource(strings = {"*.log", "*.sst"})
  void aFileThatTheEngineOverlooksIsNotLost(String name) throws Exception {
    Map<String, String> stored = TestStores.smallStore(work);
    Path file = find(TestStores.files(work), name);
    Engines.Engine engine = Engines.choose(EngineChoice.NATIVE, OptionSpelling.FLAGS);
    Engines.Engine blind =
        new Engines.Engine() {
          @Override
          public DB open(Path directory) throws IOException {
            Path hidden = Files.move(file, work.resolve("hidden"));
            try {
              return engine.open(directory);
            } finally {
              if (name.equals("*.sst")) { // a log that it has skipped, it deletes
                Files.move(hidden, file);
              }
            }
          }

          @Override
          public boolean isNative() {
            return true;
          }
        };
    assertThatThrownBy(() -> TestStores.open(work, blind))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("failed to list");
    assertThat(TestStores.contents(work)).isEqualTo(stored);
  }

  /** A compaction that never reached the manifest has used up the numbers in between. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 20})
  void aLogThatIsAheadOfTheManifestSurvivesAFailedOpeningAndTheNext(int ahead) throws Exception {
    Map<String, String> stored = TestStores.smallStore(work);
    Path files = TestStores.files(work);
    Path log = find(files, "*.log");
    int number = Integer.parseInt(log.getFileName().toString().replace(".log", ""));
    Files.move(log, files.resolve(String.format(Locale.ROOT, "%06d.log", number + ahead)));
    Path obstacle = files.resolve(String.format(Locale.ROOT, "%06d.dbtmp", number + 1));
    Path inside = Files.createDirectories(obstacle.resolve("inside"));
    assertThatThrownBy(() -> TestStores.open(work, "registry", "java"))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining(obstacle.toString());
    Files.delete(inside);
    Files.delete(obstacle);
    try (Storage storage = TestStores.open(work, "registry", "java");
        StorageSession session = TestStores.acquire(storage)) {
      session.commit(TestStores.put("later", "1"), SOON);
    }
    assertThat(TestStores.contents(work)).containsAllEntriesOf(stored).containsKey("later");
  }

  static RuntimeException[] readFailures() {
    return new RuntimeException[] {
      new DBException("IO error: 000005.sst: Too many open files"),
      new RuntimeException(
          "Could not open table 5", new FileNotFoundException("000005.sst (Too many open files)"))
    };
  }

  @ParameterizedTest
  @MethodSource("readFailures")
  void aTableThatCannotBeReadAsksForAnotherOpening(RuntimeException failure) throws Exception {
    try (Storage storage = openFailing()) {
      readFailure = failure;
      assertThatThrownBy(() -> storage.read(SOON))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContainingAll("000005.sst", "Too many open files")
          .hasMessageNotContaining("backup");
      readFailure = null;
      assertThatThrownBy(() -> TestStores.acquire(storage))
          .isInstanceOf(ClosedException.class)
          .hasMessageContaining("Too many open files");
    }
  }

  @Test
  void badContentIsStillDamage() throws Exception {
    try (Storage storage = openFailing()) {
      readFailure = new DBException("Corruption: block checksum mismatch");
      assertThatThrownBy(() -> storage.read(SOON)).isInstanceOf(DamagedException.class);
    }
  }

  @Test
  void aFailedStoreGoesOnReportingItsDeletedFiles() throws Exception {
    Path current = TestStores.files(work.toRealPath()).resolve("CURRENT");
    try (Storage storage = openFailing()) {
      readFailure = readFailures()[0];
      assertThatThrownBy(() -> storage.read(SOON)).isInstanceOf(UnavailableException.class);
      assertThat(storage.deletedFile()).isEmpty();
      Files.delete(current);
      assertThat(storage.deletedFile()).contains(current);
      Files.createSymbolicLink(current, current);
      assertThat(storage.deletedFile()).as("after a failed check").contains(current);
    }
  }

  private Storage openFailing() throws Exception {
    Engines.Engine engine = Engines.choose(EngineChoice.JAVA, OptionSpelling.FLAGS);
    return TestStores.open(
        work,
        directory -> {
          DB database = engine.open(directory);
          return (DB)
              Proxy.newProxyInstance(
                  DB.class.getClassLoader(),
                  new Class<?>[] {DB.class},
                  (self, method, arguments) -> {
                    RuntimeException failure = readFailure;
                    if (failure != null && method.getName().equals("iterator")) {
                      throw failure;
                    }
                    return method.invoke(database, arguments);
                  });
        });
  }

  /** A link to itself fails every call on the path, even for the superuser. */
  private void hide(Path file) throws IOException {
    Files.move(file, work.resolve("hidden"));
    Files.createSymbolicLink(file, file);
  }

  private void restore(Path file) throws IOException {
    Files.delete(file);
    Files.move(work.resolve("hidden"), file);
  }

  private static Path find(Path directory, String pattern) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, pattern)) {
      return found.iterator().next();
    }
  }
}
