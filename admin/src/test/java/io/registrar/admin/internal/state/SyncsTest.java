package io.registrar.admin.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.internal.elector.storage.StorageLocation;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SyncsTest {
  private static final RecordType<Note> NOTES = RecordType.json("note", Note.class, Note::id);

  private final RegistrarOptions options =
      RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(NOTES)).build();
  private final SharedMemory memory = new SharedMemory();
  @TempDir private Path directory;

  record Note(String id) {}

  @Test
  void theHistoryIsOnDiskBeforeItsMarkSaysSo() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);
    appendAnEntry(disk);
    assertThat(disk.steps())
        .containsSubsequence(
            "create audit", "sync .", "write audit", "sync audit", "write .audit.last");
    assertThat(disk.atRisk()).allMatch(risk -> risk.endsWith(".audit.last"));
  }

  @Test
  void theNameOfTheHistoryIsSyncedOnceAfterEachRotation() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);
    Path file = Files.createDirectory(directory.resolve("logs")).resolve("real");
    Files.createSymbolicLink(directory.resolve("audit"), Files.createFile(file));
    appendAnEntry(disk);
    appendAnEntry(disk);
    assertThat(disk.steps()).containsOnlyOnce("sync logs").doesNotContain("sync .");
  }

  @Test
  void aDirectoryThatCannotBeSyncedTakesTheHistory() throws Exception {
    appendAnEntry(failingAt("sync ."));
    assertThat(directory.resolve(".audit.last")).content(UTF_8).contains("to a value");
  }

  @ParameterizedTest
  @ValueSource(strings = {"write audit", "sync audit"})
  void theMarkNamesNoEntryThatMayBeLost(String failing) throws Exception {
    appendAnEntry(failingAt(failing));
    assertThat(directory.resolve(".audit.last")).doesNotExist();
  }

  @Test
  void anEntryFromTheLastMomentOfATermIsWritten() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);
    CompletableFuture<Void> over = new CompletableFuture<>();
    try (Registrar registrar = Registrar.recover(memory.open(), options)) {
      commitAnEntry(registrar);
      disk.inject(
          step -> {
            if (step.equals("sync audit") && !over.isDone()) {
              assertDoesNotThrow(() -> commitAnEntry(registrar));
              over.complete(null);
            }
          });
      AuditFile.follow(registrar, disk.root().resolve("audit"), over).get();
    }
    assertThat(Files.readAllLines(directory.resolve("audit"))).hasSize(2);
  }

  @Test
  void theWorkDirectoryOfAMovedRegistryIsOnDisk() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    StorageProvider provider = StorageCatalog.discover().named("in_memory");
    StorageSettings settings =
        StorageSettings.read(provider, RegistryName.DEFAULT, disk.root().resolve("work"), Map.of());
    Registrar.recover(memory.open(), options).close();
    try (Storage filled = memory.open()) {
      new Destination(
              new StorageLocation(provider, settings),
              RegistryName.DEFAULT,
              Map.of(),
              options,
              any -> {})
          .writeWitness(filled);
    }

    assertThat(disk.steps())
        .containsSubsequence("create work", "sync .", "rename to work/" + Witness.FILE_NAME);
    assertThat(disk.atRisk()).isEmpty();
  }

  private WatchedDisk failingAt(String failing) throws IOException {
    WatchedDisk disk = new WatchedDisk(directory);
    disk.inject(
        step -> {
          if (step.equals(failing)) {
            throw new IOException("Invalid argument");
          }
        });
    return disk;
  }

  private void appendAnEntry(WatchedDisk disk) throws Exception {
    try (Registrar registrar = Registrar.recover(memory.open(), options)) {
      commitAnEntry(registrar);
      AuditFile.follow(
              registrar, disk.root().resolve("audit"), CompletableFuture.completedFuture(""))
          .get();
    }
  }

  private static void commitAnEntry(Registrar registrar) throws Exception {
    registrar
        .applyAndWait(
            edit -> {
              edit.put(NOTES, new Note("key" + registrar.registry().version()));
              edit.audit("set", NOTES, "key", "to a value");
              return "";
            },
            Principal.MASTER)
        .result();
  }
}
