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

/** {@code registrar snapshot}: what there is to do with a registry in a file. */
@Command(
    name = "snapshot",
    sortOptions = false,
    synopsisSubcommandLabel = "save|status|verify|restore",
    description = {
      "Saves a registry to a file, whole and verified, while its masters go on, and brings it back.",
      "The file is gzip over lines of JSON: 'zcat FILE | jq' shows it."
    })
public final class SnapshotVerb extends VerbGroup {
  /** Made by the command line. */
  public SnapshotVerb() {
    super("save, status, verify or restore");
  }

  /** The verb with those that need to know the storages. */
  public CommandLine with(StorageCatalog catalog) {
    CommandLine line = new CommandLine(this);
    line.addSubcommand(new SaveVerb(catalog).spec());
    line.addSubcommand(new RestoreVerb(catalog).spec());
    return line;
  }

  @Command(name = "status", description = "Shows what a file says of itself; reads its beginning.")
  int status(
      @Parameters(paramLabel = "FILE", description = "A snapshot.") Path file,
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
      description = "Reads all of a file. Ends in 4 if anything of it is changed or missing.")
  int verify(@Parameters(paramLabel = "FILE", description = "A snapshot.") Path file)
      throws CannotRunException {
    try {
      SnapshotHeader header = SnapshotFile.verify(file, new ProgressReporter(err(), "verified"));
      out().println(file + " is whole: " + SnapshotTable.sentence(header));
      return ExitStatus.OK.status();
    } catch (DamagedException e) {
      err().println("registrar snapshot verify: " + e.getMessage());
      return ExitStatus.NOT_KEPT.status();
    } catch (StorageException e) {
      throw new CannotRunException(String.valueOf(e.getMessage()), e);
    }
  }
}
