package io.registrar.cli.inspect;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar get}: one record, as it is stored. */
@Command(
    name = "get",
    customSynopsis = "registrar get KIND ID [--master=URL | --registry=NAME OPTION...]",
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
    if (form() == OutputForm.JSON) {
      out().println(SnapshotFile.line(record.get()));
    } else {
      Cells.of(record.get())
          .forEach((name, text) -> out().printf(Locale.ROOT, "%-16s %s%n", name, text));
    }
    return ExitStatus.OK;
  }
}
