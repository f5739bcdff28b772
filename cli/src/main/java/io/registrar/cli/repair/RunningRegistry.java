package io.registrar.cli.repair;

import io.registrar.Progress;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.member.MasterClient;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.registrar.header.HeaderMigration;
import io.registrar.record.MigrationNote;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the registry that a put-back is to change. */
record RunningRegistry(MasterClient master, PutBackSelection selection, SnapshotLineage lineage) {
  private static final String NAME = "the registry";

  /** Asks only for the lineage, so that a refusal comes early, and uses up no file's name. */
  static RunningRegistry at(MasterClient master, PutBackSelection selection)
      throws CannotRunException, InterruptedException, StorageException {
    try (Snapshot notes =
        SnapshotFile.open(NAME, master.download("/snapshot?kind=" + MigrationNote.KIND))) {
      SnapshotLineage lineage = SnapshotLineage.read(notes, any -> {});
      HeaderMigration migrated = lineage.header().migrated();
      if (migrated.begun() > migrated.done()) {
        throw new CannotRunException(
            "migration " + migrated.begun() + " is running; repeat the command once it has ended",
            null);
      }
      return new RunningRegistry(master, selection, lineage);
    }
  }

  PresentRecords read() throws CannotRunException, InterruptedException, StorageException {
    return recordsOf(SnapshotFile.open(NAME, download()));
  }

  /** Returns what the file holds, because that is what an undo will go by. */
  PresentRecords saveTo(Path file, Progress progress)
      throws CannotRunException, InterruptedException, StorageException, IOException {
    SnapshotFile.receive(download(), file, progress);
    return recordsOf(SnapshotFile.open(file.toString(), Files.newInputStream(file)));
  }

  private PresentRecords recordsOf(Snapshot snapshot) throws CannotRunException, StorageException {
    PresentRecords present = PresentRecords.of(snapshot, selection::includes);
    if (!present.lineage().header().registry().equals(lineage.header().registry())
        || !present.lineage().header().migrated().equals(lineage.header().migrated())) {
      throw new CannotRunException(
          "the registry was migrated, moved or restored meanwhile; repeat the command", null);
    }
    return present;
  }

  /** All records; or, where private values are among them, those of the one selected kind. */
  private InputStream download() throws CannotRunException, InterruptedException {
    try {
      return master.download("/snapshot");
    } catch (CannotRunException e) {
      if (!Causes.message(e).startsWith("only an administrator may read")) {
        throw e;
      }
      if (selection.kinds().size() > 1) {
        throw new CannotRunException(
            "the registry has private kinds, so only an administrator who has logged in can put"
                + " several kinds back at once; run the command for one --kind at a time",
            e);
      }
      return master.download("/snapshot?kind=" + selection.kinds().iterator().next());
    }
  }
}
