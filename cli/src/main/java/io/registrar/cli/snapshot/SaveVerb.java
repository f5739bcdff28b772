package io.registrar.cli.snapshot;

import io.registrar.Progress;
import io.registrar.RegistryHead;
import io.registrar.RegistryState;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.ProgressReporter;
import io.registrar.cli.RegistrySource;
import io.registrar.cli.Verb;
import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.base.message.Causes;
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
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code registrar snapshot save}: saves a registry to a file. */
@Command(
    name = "save",
    customSynopsis =
        "registrar snapshot save FILE [--master=URL | --registry=NAME OPTION... [--salvage]]",
    sortOptions = false,
    description = {
      "Saves a consistent snapshot from a running master or directly from a storage.",
      "FILE is created or replaced only when the snapshot is complete and verified."
    })
final class SaveVerb extends Verb {
  private final RegistrySource source;

  @Parameters(paramLabel = "FILE", description = "The file or pipe; - is standard output.")
  private @Nullable Path file;

  @Option(
      names = "--salvage",
      description =
          "Saves what a storage still holds after records were deleted, changed or added by hand, and"
              + " says how to restore that. Changes nothing there. If a master still leads, save from it instead.")
  private boolean salvage;

  SaveVerb(StorageCatalog catalog) {
    source = new RegistrySource(buildSpec(), catalog);
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    if (salvage && source.isMaster()) {
      throw misused(
          "--salvage reads a storage, so give --registry; to save from the leader, leave --salvage out");
    }
    Path target = Objects.requireNonNull(file);
    Path directory = target.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      throw new CannotRunException(directory + " is not a directory: create it first", null);
    }
    Progress progress = new ProgressReporter(err(), "saved");
    try {
      PrintWriter report = NamedFiles.isStandardOutput(target) ? err() : out();
      save(target, progress, report);
      return ExitStatus.OK.status();
    } catch (StorageException e) {
      throw new CannotRunException(source.explain(e) + "; nothing was saved", e);
    } catch (SyncFailedException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CannotRunException(
          file + " cannot be written (" + Causes.message(e) + "); nothing was saved", e);
    }
  }

  private void save(Path target, Progress progress, PrintWriter report)
      throws CannotRunException, StorageException, IOException, InterruptedException {
    Consumer<SnapshotHeader> saved =
        header -> report.println("saved " + SnapshotTable.sentence(header) + " to " + target);
    if (source.isMaster()) {
      saved.accept(SnapshotFile.receive(source.download("/snapshot"), target, progress));
      return;
    }
    try (Snapshot snapshot = source.open(Selection.ALL)) {
      RegistryHead head = RegistryHead.of(snapshot);
      if (head.state() == RegistryState.MOVED) {
        err()
            .println(
                "warning: this registry has moved "
                    + head.note()
                    + "; the file lacks all later changes, and restoring it needs --accept_loss");
      }
      Optional<Salvage> left = salvage ? Optional.of(Salvage.read(snapshot)) : Optional.empty();
      saved.accept(
          SnapshotFile.save(left.map(Salvage::snapshot).orElse(snapshot), target, progress));
      left.ifPresent(it -> it.report(report, target));
    }
  }
}
