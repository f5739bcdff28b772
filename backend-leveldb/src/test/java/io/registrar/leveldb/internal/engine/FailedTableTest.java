package io.registrar.leveldb.internal.engine;

import static io.registrar.leveldb.TestStores.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.leveldb.TestStores;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the manual says of a buffer that the native engine cannot write to a table. */
@Tag("slow")
class FailedTableTest {
  private static final int COMMITS = 16; // four buffers, where the engine has two
  private static final String VALUE = "x".repeat(Engines.WRITE_BUFFER_BYTES / 4);

  @Test
  void aCommitWaitsForTheTableAndTheEnginesLogNamesTheCause(@TempDir Path work) throws Exception {
    try (Storage storage = TestStores.open(work, "registry", "native");
        StorageSession session = TestStores.acquire(storage)) {
      Path files = TestStores.files(work);
      List<Path> obstacles = new ArrayList<>();
      for (int number = 1; number < 200; number++) { // each try takes a new number
        Path table = files.resolve(String.format(Locale.ROOT, "%06d.sst", number));
        obstacles.add(Files.createDirectory(table));
      }
      FutureTask<Integer> writer =
          new FutureTask<>(
              () -> {
                for (int i = 0; i < COMMITS; i++) {
                  session.commit(TestStores.put("a" + i, VALUE), SOON);
                }
                return COMMITS;
              });
      try {
        new Thread(writer, "writer").start();
        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(
                () ->
                    assertThat(Files.readAllLines(files.resolve("LOG")))
                        .filteredOn(line -> line.matches(".*IO error: .*[.]sst: .+"))
                        .hasSizeGreaterThan(2));
        assertThat(writer).isNotDone();
      } finally {
        for (Path obstacle : obstacles) {
          Files.delete(obstacle);
        }
      }
      writer.get(1, TimeUnit.MINUTES);
    }
    assertThat(TestStores.contents(work).values()).hasSize(COMMITS).allMatch(VALUE::equals);
  }
}
