package io.registrar.leveldb;

import static io.registrar.leveldb.TestStores.SOON;
import static io.registrar.leveldb.TestStores.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store whose lock file another process has taken is left alone. */
public class TakenLockTest {
  @TempDir private Path work;

  public static void takeLock(Path work) throws IOException {
    Path lock = TestStores.files(work).resolve("OWNER");
    Files.deleteIfExists(lock);
    Files.writeString(lock, "process 7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"native", "java"})
  void writesGoOnWithoutTheFileAndEndWithAnotherOwner(String engine) throws Exception {
    try (Storage storage = TestStores.open(work, "registry", engine);
        StorageSession session = TestStores.acquire(storage)) {
      Files.delete(TestStores.files(work).resolve("OWNER"));
      session.commit(put("a", "1"), SOON);
      takeLock(work);
      assertThatThrownBy(() -> session.commit(put("b", "1"), SOON))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("another owner (process 7)");
      assertThatThrownBy(() -> TestStores.acquire(storage))
          .isInstanceOf(UnavailableException.class);
    }
    assertThat(TestStores.contents(work)).containsOnlyKeys("a");
  }

  @Test
  void anIdleStoreStopsServingReadsAtTheNextCheckOfItsFiles() throws Exception {
    try (Storage storage = TestStores.open(work)) {
      takeLock(work);
      assertThat(storage.deletedFile()).as("it is no other directory").isEmpty();
      assertThatThrownBy(() -> storage.read(SOON)).isInstanceOf(UnavailableException.class);
    }
  }
}
