package io.registrar.leveldb.internal.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leveldb.TestStores;
import io.registrar.spi.DamagedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcknowledgedMarkTest {
  @TempDir Path directory;

  @Test
  void isAbsentUntilCreatedAndThenWhereItWasMovedTo() throws Exception {
    assertThat(AcknowledgedMark.read(directory)).isEmpty();
    try (AcknowledgedMark mark = AcknowledgedMark.create(directory, 1)) {
      mark.moveTo(1L << 40);
      assertThat(AcknowledgedMark.read(directory)).hasValue(1L << 40);
    }
  }

  @Test
  void isNeverSeenIncompleteWhileItIsCreated() throws Exception {
    for (int i = 0; i < 20; i++) {
      Path store = Files.createDirectory(directory.resolve("store-" + i));
      FutureTask<AcknowledgedMark> creation =
          new FutureTask<>(() -> AcknowledgedMark.create(store, 7));
      new Thread(creation).start();
      // Each read finds what a process that is killed at this moment would leave.
      while (!creation.isDone()) {
        assertThat(AcknowledgedMark.read(store).orElse(7)).isEqualTo(7);
      }
      creation.get().close();
    }
  }

  @Test
  void aStoreOpensAfterACrashLeftItsFirstMarkUnfinished() throws Exception {
    TestStores.open(directory).close();
    Path files = TestStores.files(directory);
    Files.delete(files.resolve(AcknowledgedMark.FILE));
    Files.createFile(files.resolve(AcknowledgedMark.UNFINISHED));

    TestStores.open(directory).close();

    assertThat(AcknowledgedMark.read(files)).isPresent();
    assertThat(files.resolve(AcknowledgedMark.UNFINISHED)).doesNotExist();
  }

  @Test
  void everyChangeOfAByteIsNoticed() throws Exception {
    AcknowledgedMark.create(directory, 123_456_789_012L).close();
    Path file = directory.resolve(AcknowledgedMark.FILE);
    byte[] bytes = Files.readAllBytes(file);
    for (int at = 0; at < bytes.length; at++) {
      for (int mask = 1; mask < 256; mask++) {
        byte[] changed = bytes.clone();
        changed[at] ^= (byte) mask;
        Files.write(file, changed);
        assertThatThrownBy(() -> AcknowledgedMark.read(directory))
            .isInstanceOf(DamagedException.class);
      }
    }
  }
}
