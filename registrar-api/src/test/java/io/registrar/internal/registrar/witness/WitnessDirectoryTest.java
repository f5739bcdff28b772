package io.registrar.internal.registrar.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.registrar.Witness;
import io.registrar.internal.base.disk.DirectoryHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class WitnessDirectoryTest {
  @Test
  void closingNeitherWaitsForASlowWriteNorFailsIt(@TempDir Path root) throws IOException {
    Path witness = root.resolve(Witness.FILE_NAME);
    WitnessDirectory directory = new WitnessDirectory();
    DirectoryHandle files = directory.of(witness);
    Lock writing = WitnessFile.writeLockOf(witness);

    writing.lock();
    try {
      directory.close();
      files.replace(Witness.FILE_NAME, "new", UTF_8.encode("late"));
    } finally {
      writing.unlock();
    }

    assertThat(witness).hasContent("late");
    await()
        .untilAsserted(
            () -> assertThatIOException().isThrownBy(files::names).withMessageContaining("closed"));
  }
}
