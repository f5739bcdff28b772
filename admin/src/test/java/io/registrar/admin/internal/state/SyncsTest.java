package io.registrar.admin.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.internal.StorageLocation;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    try (Registrar registrar = Registrar.recover(memory.open(), options)) {
      registrar.applyAndWait(
          edit -> {
            edit.put(NOTES, new Note("key"));
            edit.audit("set", NOTES, "key", "to a value");
            return "";
          },
          Principal.MASTER);
      AuditFile.follow(
              registrar, disk.root().resolve("audit"), CompletableFuture.completedFuture(""))
          .get();
    }

    assertThat(disk.steps()).containsSubsequence("write audit", "sync audit", "write .audit.last");
    assertThat(disk.atRisk()).doesNotContain("content of audit");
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
              Optional.empty(),
              Map.of(),
              options,
              any -> {})
          .writeWitness(filled);
    }

    assertThat(disk.steps())
        .containsSubsequence("create work", "sync .", "rename to work/" + Witness.FILE_NAME);
    assertThat(disk.atRisk()).noneMatch(risk -> risk.startsWith("early"));
  }
}
