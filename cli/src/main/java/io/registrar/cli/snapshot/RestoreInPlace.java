package io.registrar.cli.snapshot;

import io.registrar.Progress;
import io.registrar.RegistryHead;
import io.registrar.RegistryImport;
import io.registrar.RegistryState;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.RegistryLocation;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.move.Overwrite;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.snapshot.SnapshotHeader;
import io.registrar.spi.FencedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The part of {@code snapshot restore --overwrite} that keeps the former registry.
 *
 * @param registry the id of the one to replace
 */
record RestoreInPlace(
    String registry, Path save, PrintWriter out, Progress progress, RestoreReport report) {
  RegistryImport.Imported run(RegistryImport restore, Storage target)
      throws StorageException, CannotRunException {
    try {
      try (Snapshot now = target.read(RegistryLocation.TIMEOUT)) {
        RegistryHeader there = RegistryHeader.of(now.header());
        if (there.registry().equals(registry)) {
          isSaved(now); // before a leader is fenced
        } else if (Overwrite.beingReplaced(there).equals(Optional.of(registry))) {
          report.deletes("the first run's --save");
        }
      }
      return restore.overwrite(registry, this::keep);
    } catch (FencedException e) {
      throw new CannotRunException(
          "a master has taken over meanwhile; stop the masters, and repeat the command. If it then"
              + " refuses "
              + save
              + ", the registry is unchanged, and --save needs a new name"
              + report.afterFailure(),
          e);
    } catch (IOException e) {
      throw new CannotRunException(Causes.message(e) + "; nothing was changed", e);
    }
  }

  private void keep(Snapshot former) throws StorageException, IOException {
    if (!isSaved(former)) {
      SnapshotFile.save(Salvage.read(former).snapshot(), save, progress);
    }
    SnapshotHeader saved = SnapshotFile.verify(save, Progress.NONE);
    out.println("saved " + SnapshotTable.sentence(saved) + " to " + save);
    out.flush();
    report.deletes(save.toString());
  }

  /** A file from an interrupted run is kept. No other file is ever replaced. */
  private boolean isSaved(Snapshot former) throws StorageException, IOException {
    if (!Files.exists(save, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    if (Files.isRegularFile(save)) {
      SnapshotHeader saved = SnapshotFile.verify(save, Progress.NONE);
      if (saved.registry().equals(registry) && saved.version() == former.version()) {
        return true;
      }
    }
    throw new IOException(
        save + " exists, and does not hold the present state; give --save a new name");
  }

  /** What to add to the refusal of a target that is not empty. */
  static String hint(Storage target) throws StorageException {
    try (Snapshot now = target.read(RegistryLocation.TIMEOUT)) {
      if (now.header().isEmpty() || RegistryHead.of(now).state() != RegistryState.ACTIVE) {
        return "";
      }
      return "; to replace that registry, add --overwrite="
          + RegistryHead.of(now).registry()
          + " --save=FILE";
    }
  }
}
