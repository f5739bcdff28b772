package io.registrar.leveldb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores of this release, and the next one, which would know one more format. */
class FormatUpgradeTest {
  private static final int NEXT = 2;

  private final LevelDbStorageProvider next = new LevelDbStorageProvider(List.of(1, NEXT));

  @TempDir private Path work;

  private Storage openNext(String registry) throws StorageException {
    return next.open(
        StorageSettings.read(next, new RegistryName(registry), work, Map.of()), TestStores.SOON);
  }

  private String format() throws IOException {
    return Files.readString(work.resolve("registry.leveldb/FORMAT"));
  }

  private static void write(Storage storage, String id) throws StorageException {
    try (StorageSession session = TestStores.acquire(storage)) {
      session.commit(TestStores.put(id, "1"), TestStores.SOON);
    }
  }

  @Test
  void nextReleaseReadsTheStoreAndUpgradesItOnRequest() throws Exception {
    try (Storage old = TestStores.open(work)) {
      write(old, "a");
    }
    String first = format();
    try (Storage storage = openNext("registry")) {
      storage.upgrade(1, TestStores.SOON);
      write(storage, "b");
    }
    assertThat(format()).isEqualTo(first);
    try (Storage old = TestStores.open(work)) {
      write(old, "c");
    }
    // An upgrade that was killed before its first change leaves this file.
    Files.write(work.resolve("registry.leveldb/FORMAT1.new"), "Regis".getBytes(UTF_8));
    try (Storage storage = openNext("registry")) {
      storage.upgrade(NEXT, TestStores.SOON);
      write(storage, "d");
    }
    assertThatThrownBy(() -> TestStores.open(work))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("format 2")
        .hasMessageContaining("use the release that wrote it");
    try (Storage storage = openNext("registry")) {
      assertThat(TestStores.drain(storage.read(TestStores.SOON)))
          .containsOnlyKeys("a", "b", "c", "d");
    }
  }

  @Test
  void severalRegistriesUpgradeConcurrently() throws Exception {
    List<CompletableFuture<Void>> upgrades = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String registry = "registry" + i;
      upgrades.add(
          CompletableFuture.runAsync(
              () -> {
                try (Storage storage = openNext(registry)) {
                  storage.upgrade(NEXT, TestStores.SOON);
                } catch (StorageException e) {
                  throw new AssertionError(e);
                }
              },
              task -> new Thread(task).start()));
    }
    for (CompletableFuture<Void> upgrade : upgrades) {
      upgrade.get();
    }
    assertThat(format()).endsWith("format 2\n");
  }
}
