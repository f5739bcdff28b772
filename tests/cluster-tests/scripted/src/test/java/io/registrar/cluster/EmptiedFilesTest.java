package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.base.backend.EmptiedFile;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A storage notices files that are emptied or overwritten in place, and nothing else. */
class EmptiedFilesTest {
  private static final Duration LONG = Duration.ofSeconds(120);

  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({"log, 0", "log, 1", "java, 0", "java, 1"})
  void anEmptiedLogIsFoundAtTheFirstCheck(String kind, int laterWrites) throws Exception {
    try (Storage storage = open(kind)) {
      StorageSession session = acquire(storage);
      put(session, 0, 10);
      Path log = file(kind, ".log");
      Files.write(log, new byte[0]);
      for (int i = 0; i < laterWrites; i++) {
        put(session, i, 10);
      }
      assertThat(storage.deletedFile()).contains(EmptiedFile.contentsOf(log));
      assertThat(storage.deletedFile().orElseThrow()).as("it was not replaced").doesNotExist();
    }
  }

  @ParameterizedTest
  @CsvSource({"log, .log", "java, .log", "java, .sst", "java, MANIFEST", "java, CURRENT"})
  void theFindingOfAnOverwrittenFileIsKept(String kind, String name) throws Exception {
    try (Storage earlier = open(kind)) {
      put(acquire(earlier), 0, 10);
    }
    try (Storage storage = open(kind)) {
      put(acquire(storage), 1, 10);
      assertThat(storage.deletedFile()).isEmpty();
      Path file = file(kind, name);
      byte[] own = Arrays.copyOf(Files.readAllBytes(file), 8);
      Files.writeString(file, "not ours", StandardOpenOption.WRITE);
      assertThat(storage.deletedFile()).contains(EmptiedFile.contentsOf(file));
      Files.write(file, own, StandardOpenOption.WRITE);
      assertThat(storage.deletedFile()).contains(EmptiedFile.contentsOf(file));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "java"})
  void neitherAFailedReadNorALaterOpeningIsAFinding(String kind) throws Exception {
    Storage storage = open(kind);
    try (storage) {
      assertThat(storage.deletedFile()).as("before the first write").isEmpty();
      put(acquire(storage), 0, 10);
      assertThat(storage.deletedFile()).isEmpty();
      Path log = file(kind, ".log");
      Path aside = Files.move(log, work.resolve("aside"));
      Files.createSymbolicLink(log, log);
      assertThat(storage.deletedFile()).isEmpty();
      Files.delete(log);
      Files.move(aside, log);
    }
    try (Storage later = open(kind)) {
      assertThat(later.deletedFile()).isEmpty();
      assertThat(storage.deletedFile()).isEmpty();
    }
  }

  @Test
  void anEmptyLogThatTheEngineHasFailedToDeleteIsNoFinding() throws Exception {
    try (Storage storage = open("java")) {
      put(acquire(storage), 0, 10);
      Files.createFile(file("java", ".log").resolveSibling("000000.log"));
      assertThat(storage.deletedFile()).isEmpty();
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"log", "java", "native"})
  void aLoadThatRollsAndCompactsRaisesNoAlarm(String kind) throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    List<CompletableFuture<Optional<Path>>> checks;
    try (Storage storage = open(kind)) {
      checks = List.of(checkUntil(done, storage), checkUntil(done, storage));
      StorageSession session = acquire(storage);
      put(session, 0, 10);
      Path first = file(kind, ".log");
      Deadline deadline = Deadline.after(LONG);
      // 100 MiB fill six segments or 25 logs.
      for (int i = 0; i < 400 || Files.exists(first); i++) {
        assertThat(deadline.hasPassed()).as("%s is never compacted", first).isFalse();
        put(session, i % 20, 256 << 10);
      }
    } finally {
      done.set(true);
    }
    assertThat(checks).allSatisfy(check -> assertThat(check.join()).isEmpty());
  }

  private static CompletableFuture<Optional<Path>> checkUntil(AtomicBoolean done, Storage storage) {
    return CompletableFuture.supplyAsync(
        () -> {
          Optional<Path> found = Optional.empty();
          while (found.isEmpty() && !done.get()) {
            found = storage.deletedFile();
          }
          return found;
        },
        check -> new Thread(check, "file-check").start());
  }

  private Storage open(String kind) throws Exception {
    Path real = work.toRealPath();
    return kind.equals("log")
        ? StorageSource.named("replicated_log", real, Map.of()).open()
        : StorageSource.named("leveldb", real, Map.of("leveldb_engine", kind)).open();
  }

  private Path file(String kind, String part) throws IOException {
    String below =
        kind.equals("log") ? "replicated_log/registry.log/current" : "registry.leveldb/registry.db";
    try (Stream<Path> files = Files.list(work.toRealPath().resolve(below))) {
      return files
          .filter(it -> String.valueOf(it.getFileName()).contains(part))
          .max(Path::compareTo)
          .orElseThrow();
    }
  }

  private static StorageSession acquire(Storage storage) throws Exception {
    StorageSession session = storage.acquire("test", Floor.NONE, LONG);
    session.snapshot().close();
    return session;
  }

  private static void put(StorageSession session, int id, int bytes) throws Exception {
    RecordKey key = new RecordKey("thing", Integer.toString(id));
    session.commit(Batch.of(Header.EMPTY).put(key, new byte[bytes]).build(), LONG);
  }
}
