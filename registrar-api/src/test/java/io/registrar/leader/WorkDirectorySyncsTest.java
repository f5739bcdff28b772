package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.internal.elector.storage.NamedStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkDirectorySyncsTest {
  @TempDir private Path directory;

  @Test
  void openingAStorageMakesTheDirectoryDurable() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    NamedStorage.of(
            "in_memory",
            RegistryName.DEFAULT,
            disk.root().resolve("a/b"),
            Map.of(),
            OptionSpelling.FLAGS)
        .open()
        .close();

    assertThat(disk.steps()).contains("create a/b");
    assertThat(disk.atRisk()).isEmpty();
  }

  @Test
  void anElectorMakesTheDirectoryDurable() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    SharedMemory memory = new SharedMemory();
    try (LeaderElector elector =
        LeaderElector.on("memory", disk.root().resolve("a"), memory::open).start()) {
      await().atMost(Duration.ofSeconds(30)).until(() -> disk.steps().contains("sync ."));
    }

    assertThat(disk.atRisk()).isEmpty();
  }
}
