package io.registrar.cli.snapshot;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.cli.ProgressReporter;
import io.registrar.cli.VerbGroup;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.snapshot.SnapshotHeader;
import io.registrar.snapshot.SnapshotReader;
import io.registrar.spi.DamagedException;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar snapshot}: saves, inspects and restores snapshot files. */
@Command(
    name = "snapshot",
    sortOptions = false,
    synopsisSubcommandLabel = "save|status|verify|restore",
    description = {
      "Saves a registry to a verified snapshot file while its masters run, and restores it.",
      "The file is gzip-compressed JSON lines: 'zcat FILE | jq' shows it."
    })
public final class SnapshotVerb extends VerbGroup {
  /** Creates the verb group. */
  public SnapshotVerb() {
    super("save, status, verify or restore");
  }

  /** Builds the command, adding the verbs that need the storage catalog. */
  public CommandLine with(StorageCatalog catalog) {
    CommandLine line = new CommandLine(this);
    line.addSubcommand(new SaveVerb(catalog).spec());
    line.addSubcommand(new RestoreVerb(catalog).spec());
    return line;
  }

  @Command(name = "status", description = "Shows a snapshot's header without reading its records.")
  int status(
      @Parameters(paramLabel = "FILE", description = "A snapshot, or -.") Path file,
      @Option(
              names = "--output",
              paramLabel = "FORM",
              defaultValue = "table",
              description = "table or json. Default: ${DEFAULT-VALUE}")
          OutputForm form)
      throws CannotRunException {
    try (SnapshotReader reader = SnapshotFile.open(file)) {
      SnapshotTable.print(out(), reader.describedAs(), form);
      return ExitStatus.OK.status();
    } catch (StorageException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e);
    }
  }

  @Command(
      name = "verify",
      description = "Reads the whole file. Exits with status 4 if it is damaged or truncated.")
  int verify(@Parameters(paramLabel = "FILE", description = "A snapshot, or -.") Path file)
      throws CannotRunException {
    try {
      SnapshotHeader header = SnapshotFile.verify(file, new ProgressReporter(err(), "verified"));
      out().println(file + " is valid: " + SnapshotTable.sentence(header));
      return ExitStatus.OK.status();
    } catch (DamagedException e) {
      err().println("registrar snapshot verify: " + e.getMessage());
      return ExitStatus.NOT_KEPT.status();
    } catch (StorageException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e);
    }
  }
}
