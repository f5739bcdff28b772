package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.leveldb.internal.engine.Platform;
import io.registrar.leveldb.internal.files.AcknowledgedMark;
import io.registrar.leveldb.internal.files.StoreFiles;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the provider does when it is told that it runs on Windows. */
class WindowsTest {
  private static final Platform WESTERN = new Platform("Windows 11", "Cp1252");

  @TempDir Path top;

  @BeforeEach
  void requireUnicodeNames() {
    assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "needs a UTF-8 locale");
  }

  @ParameterizedTest
  @CsvSource({
    "Cp1252, Büro, BÃ¼ro, auto",
    "Cp1252, Büro, BÃ¼ro, java",
    "Cp1252, Büro, BÃ¼ro, native",
    "Cp1252, Straße/Łódź, StraÃŸe/Å\u0081Ã³dÅº, auto",
    "Cp1252, a😀b, aí\u00a0½í¸€b, auto",
    "Cp1251, Дом, Р”РѕРј, auto",
    "GBK, 中文, 涓\ue15f枃, auto"
  })
  void filesUnderAGarbledNameAreNamedAndOpenOnceMovedBack(
      String codePage, String name, String garbled, String engine) throws Exception {
    Platform windows = new Platform("Windows 11", codePage);
    Path work = top.resolve(name);
    Path own = TestStores.files(work);
    Path stray = TestStores.files(top.resolve(garbled));
    Map<String, String> written = TestStores.smallStore(top.resolve("plain"));
    Files.createDirectories(work.getParent());
    Files.move(top.resolve("plain"), work);
    moveEnginesFiles(own, stray);
    List<Path> before = StoreFiles.list(own);

    assertThatThrownBy(() -> open(windows, work, engine).close())
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContainingAll(own.toString(), stray.toString(), "move all files");
    assertThat(StoreFiles.list(own)).hasSameElementsAs(before);

    moveEnginesFiles(stray, own);
    try (Storage storage = open(windows, work, "auto");
        Snapshot snapshot = storage.read(TestStores.SOON)) {
      assertThat(TestStores.drain(snapshot)).isEqualTo(written);
    }
  }

  @Test
  void noEmptyStoreIsCreatedIfOnlyTheGarbledDirectoryIsLeft() throws Exception {
    TestStores.smallStore(top.resolve("BÃ¼ro"));

    assertThatThrownBy(() -> open(WESTERN, top.resolve("Büro"), "auto").close())
        .hasMessageContaining("BÃ¼ro");
    assertThat(top.resolve("Büro")).doesNotExist();
  }

  @Test
  void aStoreOfItsOwnOpensBesideAGarbledOne() throws Exception {
    open(WESTERN, top.resolve("Büro"), "auto").close();
    TestStores.smallStore(top.resolve("BÃ¼ro"));

    open(WESTERN, top.resolve("Büro"), "auto").close();
  }

  @Test
  void nativeEngineIsRefusedAPathThatItWouldGarbleAlsoBehindALink() throws Exception {
    Path office = Files.createDirectory(top.resolve("Büro"));
    for (Path work : List.of(office, Files.createSymbolicLink(top.resolve("link"), office))) {
      assertThatThrownBy(() -> open(WESTERN, work, "native").close())
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContainingAll("would garble", "BÃ¼ro", "leveldb_engine=java");
    }
    assertThat(office).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"Windows 11, Cp1252, office", "Windows 11, UTF-8, Büro", "Linux, Cp1252, Büro"})
  void nativeEngineOpensAPathThatItKeeps(String system, String codePage, String name)
      throws Exception {
    open(new Platform(system, codePage), top.resolve(name), "native").close();

    assertThat(TestStores.files(top.resolve(name)).resolve("LOG")).exists();
  }

  @Test
  void autoRunsTheJavaEngine() throws Exception {
    open(WESTERN, top, "auto").close();

    // Only the native engine keeps this diary.
    assertThat(TestStores.files(top).resolve("LOG")).doesNotExist();
  }

  @Test
  @Tag("slow")
  @Timeout(120)
  void theEnginesTakeTurnsAfterKillsAndTheNativeOneWarns() throws Exception {
    List<String> options =
        List.of(
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-Dorg.slf4j.simpleLogger.logFile=System.out",
            "-Dorg.slf4j.simpleLogger.showDateTime=false");
    for (String engine : List.of("native", "auto")) {
      List<String> arguments = List.of(top.toString(), engine);
      try (ChildJvm writer =
          ChildJvm.startBy(List.of(), Writer.class, Duration.ofMinutes(2), options, arguments)) {
        if (engine.equals("native")) {
          assertThat(writer.await("[main] WARN")).contains("does not flush", "leveldb_engine=java");
        }
        writer.await("written");
        writer.kill();
      }
    }

    assertThat(TestStores.contents(top)).containsOnlyKeys("native", "auto");
  }

  /** Commits one record, and keeps the store open until it is killed. */
  static final class Writer {
    private Writer() {}

    public static void main(String[] arguments) throws Exception {
      try (Storage storage = open(WESTERN, Path.of(arguments[0]), arguments[1]);
          StorageSession session = TestStores.acquire(storage)) {
        session.commit(TestStores.put(arguments[1], "value"), TestStores.SOON);
        System.out.println("written");
        System.in.read();
      }
    }
  }

  private static Storage open(Platform platform, Path work, String engine) throws StorageException {
    LevelDbStorageProvider provider =
        new LevelDbStorageProvider(RootDirectory.KNOWN, () -> platform);
    return provider.open(
        StorageSettings.read(
            provider, RegistryName.DEFAULT, work, Map.of("leveldb_engine", engine)),
        TestStores.SOON);
  }

  private static void moveEnginesFiles(Path from, Path to) throws Exception {
    Files.createDirectories(to);
    for (Path file : StoreFiles.list(from)) {
      if (!Set.of("OWNER", AcknowledgedMark.FILE).contains(file.getFileName().toString())) {
        Files.move(file, to.resolve(file.getFileName()));
      }
    }
  }
}
