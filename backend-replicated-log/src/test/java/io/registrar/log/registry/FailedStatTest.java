package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.storage.LogInspector;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What cannot be examined is not taken for absent. A link to itself makes every stat fail. */
class FailedStatTest {
  private final ReplicatedLogStorageProvider provider = new ReplicatedLogStorageProvider();

  @TempDir private Path root;

  @Test
  void theLogIsNotCalledForeignOrMissing() throws Exception {
    Path current = unexaminable(directory().resolve("current"));
    mustBeUnavailable(settings(Map.of()), current);
    assertThatThrownBy(() -> LogInspector.open(directory()))
        .isInstanceOf(FileSystemException.class);
  }

  @Test
  void theLogIsNotInspectedWithoutItsLock() throws Exception {
    Files.createDirectories(directory().resolve("current"));
    unexaminable(directory().resolve("lock"));
    assertThatThrownBy(() -> LogInspector.open(directory()).close())
        .isInstanceOf(FileSystemException.class);
  }

  @Test
  void theLogIsNotCalledNew() throws Exception {
    unexaminable(directory());
    assertThat(provider.mayHoldRegistry(settings(Map.of()))).isTrue();
    mustBeUnavailable(settings(Map.of("log_quorum", "2")), directory());
    mustBeUnavailable(settings(Map.of()), directory());
  }

  @Test
  void nothingIsBelowAFile() throws Exception {
    Files.createFile(directory().resolveSibling(".").normalize());
    assertThat(provider.mayHoldRegistry(settings(Map.of()))).isFalse();
  }

  private void mustBeUnavailable(StorageSettings settings, Path file) {
    assertThatThrownBy(() -> provider.open(settings, TestEnsemble.CALL).close())
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining(file + ": ");
  }

  private static Path unexaminable(Path path) throws Exception {
    Files.createDirectories(path.getParent());
    return Files.createSymbolicLink(path, path);
  }

  private Path directory() {
    return LogFlags.read(settings(Map.of())).directory();
  }

  private StorageSettings settings(Map<String, String> flags) {
    return StorageSettings.read(provider, RegistryName.DEFAULT, root, flags);
  }
}
