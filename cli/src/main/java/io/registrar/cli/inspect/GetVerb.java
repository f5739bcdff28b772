package io.registrar.cli.inspect;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.internal.base.disk.PendingFile;
import io.registrar.record.Digest;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar get}: one record, as it is stored. */
@Command(
    name = "get",
    customSynopsis = "registrar get KIND ID [--to=FILE] [--master=URL | --registry=NAME OPTION...]",
    sortOptions = false,
    description = "Shows one record of any kind. Exits with status 3 if it does not exist.")
public final class GetVerb extends InspectVerb {
  @Parameters(
      index = "0",
      paramLabel = "KIND",
      description = "A kind shown by 'list', such as agent.")
  private String kind = "";

  @Parameters(index = "1", paramLabel = "ID", description = "The record's id.")
  private String id = "";

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "Saves the value's exact bytes for 'registrar put'; - is standard output. Its digest goes to standard error.")
  private @Nullable Path file;

  public GetVerb(StorageCatalog catalog) {
    super(catalog);
  }

  @Override
  Selection selection() {
    return new Selection(Optional.of(kind), Optional.of(id));
  }

  @Override
  ExitStatus print(Found found) throws CannotRunException, StorageException {
    Optional<StoredRecord> record = found.next();
    if (record.isEmpty()) {
      throw new CannotRunException(
          "there is no " + kind + " '" + id + "' at version " + found.snapshot().version(), null);
    }
    if (file != null) {
      save(record.get(), file);
    } else if (form() == OutputForm.JSON) {
      out().println(SnapshotFile.line(record.get()));
    } else {
      Cells.of(record.get())
          .forEach((name, text) -> out().printf(Locale.ROOT, "%-16s %s%n", name, text));
    }
    return ExitStatus.OK;
  }

  private void save(StoredRecord record, Path to) throws CannotRunException {
    try (PendingFile pending = PendingFile.of(to)) {
      pending.out().write(record.value());
      pending.publish();
    } catch (IOException e) {
      throw new CannotRunException(to + " cannot be written: " + e, e);
    }
    err()
        .println(
            "to change this value, give --replaces=" + Digest.of(record.key(), record.value()));
  }
}
