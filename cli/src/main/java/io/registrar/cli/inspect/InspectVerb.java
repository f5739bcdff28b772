package io.registrar.cli.inspect;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.cli.RegistrySource;
import io.registrar.cli.Verb;
import io.registrar.snapshot.Selection;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** [Internal] A verb that reads records from a running master or a storage, and prints them. */
public abstract class InspectVerb extends Verb {
  final RegistrySource source;

  @Option(
      names = "--output",
      paramLabel = "FORM",
      defaultValue = "table",
      description = "table, or json (one object per line). Default: ${DEFAULT-VALUE}")
  private OutputForm form = OutputForm.TABLE;

  InspectVerb(StorageCatalog catalog) {
    source = new RegistrySource(buildSpec(), catalog);
  }

  /** The records that this verb needs. */
  abstract Selection selection();

  /** Prints the result for the selected records. */
  abstract ExitStatus print(Found found) throws CannotRunException, StorageException;

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    Selection only = checkedSelection();
    try (Snapshot snapshot = source.open(only)) {
      return print(new Found(snapshot, only)).status();
    } catch (StorageException e) {
      throw new CannotRunException("the registry cannot be read: " + source.explain(e), e);
    }
  }

  final Selection checkedSelection() {
    try {
      return selection();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  final OutputForm form() {
    return form;
  }

  /** The records that were selected, one by one. */
  record Found(Snapshot snapshot, Selection only) {
    Optional<StoredRecord> next() throws StorageException {
      Optional<StoredRecord> next = snapshot.next();
      while (next.isPresent() && !only.includes(next.get().key())) {
        next = snapshot.next();
      }
      return next;
    }
  }
}
