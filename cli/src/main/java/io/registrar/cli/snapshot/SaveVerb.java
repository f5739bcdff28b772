package io.registrar.cli.snapshot;

import io.registrar.Progress;
import io.registrar.RegistryHead;
import io.registrar.RegistryState;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.ProgressReporter;
import io.registrar.cli.RegistrySource;
import io.registrar.disk.internal.NamedFiles;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.snapshot.SnapshotHeader;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code registrar snapshot save}: saves a registry to a file. */
@Command(
    name = "save",
    customSynopsis = "registrar snapshot save FILE [--master=URL | --registry=NAME OPTION...]",
    sortOptions = false,
    description = {
      "Saves a consistent snapshot from a running master or directly from a storage.",
      "FILE is created or replaced only when the snapshot is complete and verified."
    })
final class SaveVerb implements Callable<Integer> {
  private final CommandSpec spec;
  private final RegistrySource source;

  @Parameters(paramLabel = "FILE", description = "The file or pipe; - is standard output.")
  private @Nullable Path file;

  SaveVerb(StorageCatalog catalog) {
    spec = CommandSpec.forAnnotatedObject(this);
    source = RegistrySource.of(spec, catalog);
  }

  CommandSpec spec() {
    return spec;
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    Path target = Objects.requireNonNull(file);
    Path directory = target.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      throw new CannotRunException(directory + " is not a directory: create it first", null);
    }
    Progress progress = new ProgressReporter(spec.commandLine().getErr(), "saved");
    try {
      CommandLine line = spec.commandLine();
      PrintWriter report = NamedFiles.isStandardOutput(target) ? line.getErr() : line.getOut();
      report.println("saved " + SnapshotTable.sentence(save(target, progress)) + " to " + file);
      return ExitStatus.OK.status();
    } catch (StorageException e) {
      throw new CannotRunException(e.getMessage() + "; nothing was saved", e);
    } catch (SyncFailedException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CannotRunException(
          file + " cannot be written (" + e.getMessage() + "); nothing was saved", e);
    }
  }

  private SnapshotHeader save(Path target, Progress progress)
      throws CannotRunException, StorageException, IOException, InterruptedException {
    if (source.isMaster()) {
      return SnapshotFile.receive(source.download("/snapshot"), target, progress);
    }
    try (Snapshot snapshot = source.open(Selection.ALL)) {
      RegistryHead head = RegistryHead.of(snapshot);
      if (head.state() == RegistryState.MOVED) {
        spec.commandLine()
            .getErr()
            .println(
                "warning: this registry has moved "
                    + head.note()
                    + "; the file lacks all later changes, and restoring it needs --accept_loss");
      }
      return SnapshotFile.save(snapshot, target, progress);
    }
  }
}
