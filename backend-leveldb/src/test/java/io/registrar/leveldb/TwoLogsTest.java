package io.registrar.leveldb;

import static io.registrar.leveldb.TestStores.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store that was closed or killed before its full buffer became a table has two logs. */
class TwoLogsTest {
  @TempDir private Path work;

  @ParameterizedTest
  @ValueSource(strings = {"native", "java"})
  void aTableThatCannotBeCreatedFailsOnlyThatOpening(String engine) throws Exception {
    List<String> failures = new ArrayList<>();
    for (int number = 7; number <= 14; number++) {
      Path store = Files.createDirectory(work.resolve("store" + number));
      Map<String, String> stored = storeWithTwoLogs(store);
      Path table = TestStores.files(store).resolve(String.format(Locale.ROOT, "%06d.sst", number));
      Files.deleteIfExists(table); // no manifest names it
      Path inside = Files.createDirectories(table.resolve("inside"));
      try {
        TestStores.open(store, "registry", engine).close();
      } catch (UnavailableException e) {
        assertThat(e).hasMessageContaining(table.toString());
        failures.add(table.toString());
      }
      Files.delete(inside);
      Files.delete(table);
      assertThat(TestStores.contents(store)).as("after %s", table).isEqualTo(stored);
    }
    assertThat(failures).as("a table for each log").hasSize(2);
  }

  @Test
  void theNativeEngineGoesOnWritingAfterBothLogs() throws Exception {
    Map<String, String> stored = storeWithTwoLogs(work);
    commit(work, "in-every-round", "fourth");
    stored.put("in-every-round", "fourth");
    assertThat(TestStores.contents(work)).isEqualTo(stored);
  }

  @ParameterizedTest
  @ValueSource(strings = {"MANIFEST-000004.bak", "repair.log", "._000005.sst"})
  void aFileThatTheNativeEngineIgnoresIsLeftAlone(String name) throws Exception {
    Map<String, String> stored = storeWithTwoLogs(work);
    Path file = Files.writeString(TestStores.files(work).resolve(name), "notes");
    assertThat(TestStores.contents(work)).isEqualTo(stored);
    assertThat(file).hasContent("notes");
  }

  @Test
  void theApplicationsOwnJavaPortKeepsItsSetting() throws Exception {
    Map<String, String> stored = storeWithTwoLogs(work);
    assertThat(TestStores.contents(work)).isEqualTo(stored);
    assertThat(System.getProperty("leveldb.mmap")).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveldb-0.", "guava-"})
  void theNativeEngineOpensThemWithoutTheJavaEnginesJar(String jar) throws Exception {
    Map<String, String> stored = storeWithTwoLogs(work);
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !new File(entry).getName().startsWith(jar))
            .collect(joining(File.pathSeparator));

    assertThat(outputOfAReader("native", "-cp", classPath))
        .anyMatch(line -> line.contains("Java port cannot be loaded"))
        .contains(summary(stored));
  }

  @ParameterizedTest
  @ValueSource(strings = {"native", "java"})
  void twoLogsOfTheLargestBatchesOpenInASmallHeap(String engine) throws Exception {
    Map<String, String> stored = new HashMap<>();
    commitLargeBatch("older", stored);
    Path earlier = Files.createDirectory(work.resolve("earlier"));
    copy(TestStores.files(work), earlier);
    commitLargeBatch("newer", stored);
    copy(earlier, TestStores.files(work));

    String classPath = System.getProperty("java.class.path");
    assertThat(outputOfAReader(engine, "-XX:+UseG1GC", "-Xmx112m", "-cp", classPath))
        .contains(summary(stored));
  }

  private void commitLargeBatch(String prefix, Map<String, String> stored) throws Exception {
    String value = "v".repeat(100_000);
    var batch = Batch.of(Header.of(new byte[1]));
    for (int number = 0; number < 160; number++) {
      batch.put(new RecordKey("agent", prefix + number), value.getBytes(UTF_8));
      stored.put(prefix + number, value);
    }
    try (Storage storage = TestStores.open(work, "registry", "native");
        StorageSession session = TestStores.acquire(storage)) {
      session.commit(batch.build(), SOON);
    }
  }

  private List<String> outputOfAReader(String engine, String... options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
    command.addAll(List.of(options));
    command.addAll(List.of(Reader.class.getName(), work.toString(), engine));
    Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
    return child.inputReader().lines().toList();
  }

  private static String summary(Map<String, String> records) {
    return records.size() + " records with the hash " + records.hashCode();
  }

  public static final class Reader {
    public static void main(String[] arguments) throws Exception {
      try (Storage storage = TestStores.open(Path.of(arguments[0]), "registry", arguments[1]);
          Snapshot snapshot = storage.read(SOON)) {
        System.out.println(summary(TestStores.drain(snapshot)));
      }
    }
  }

  /** Puts an older manifest and its files back, beside a newer log. */
  private static Map<String, String> storeWithTwoLogs(Path work) throws Exception {
    Map<String, String> stored = new HashMap<>(TestStores.smallStore(work));
    Path earlier = Files.createDirectory(work.resolve("earlier"));
    copy(TestStores.files(work), earlier);
    commit(work, "third", "value of third");
    stored.put("third", "value of third");
    copy(earlier, TestStores.files(work));
    return stored;
  }

  private static void commit(Path work, String id, String value) throws Exception {
    try (Storage storage = TestStores.open(work, "registry", "native");
        StorageSession session = TestStores.acquire(storage)) {
      session.commit(TestStores.put(id, value), SOON);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(from, "{CURRENT,MANIFEST-*,*.log,*.sst}")) {
      for (Path file : files) {
        Files.copy(file, to.resolve(file.getFileName()), REPLACE_EXISTING);
      }
    }
  }
}
