package io.registrar.cli.inspect;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar list}: the record kinds, or the records of one kind. */
@Command(
    name = "list",
    customSynopsis = "registrar list [KIND] [--master=URL | --registry=NAME OPTION...]",
    sortOptions = false,
    description = "Lists the record kinds with their counts, or the records of one kind.")
public final class ListVerb extends InspectVerb {
  @Parameters(arity = "0..1", paramLabel = "KIND", description = "A record kind, such as agent.")
  private @Nullable String kind;

  public ListVerb(StorageCatalog catalog) {
    super(catalog);
  }

  @Override
  Selection selection() {
    return new Selection(Optional.ofNullable(kind), Optional.empty());
  }

  @Override
  ExitStatus print(Found found) throws StorageException {
    if (kind == null) {
      printKinds(found);
      return ExitStatus.OK;
    }
    Table table = new Table(out());
    for (Optional<StoredRecord> next = found.next(); next.isPresent(); next = found.next()) {
      if (form() == OutputForm.JSON) {
        out().println(SnapshotFile.line(next.get()));
      } else {
        table.add(Cells.of(next.get()));
      }
    }
    table.finish();
    return ExitStatus.OK;
  }

  private void printKinds(Found found) throws StorageException {
    Map<String, Long> kinds = new TreeMap<>();
    for (Optional<StoredRecord> next = found.next(); next.isPresent(); next = found.next()) {
      kinds.merge(next.get().key().kind(), 1L, Long::sum);
    }
    Table table = new Table(out());
    kinds.forEach(
        (name, records) -> {
          if (form() == OutputForm.JSON) {
            out().println("{\"kind\":\"" + name + "\",\"records\":" + records + "}");
          } else {
            table.add(ordered("kind", name, "records", String.valueOf(records)));
          }
        });
    table.finish();
  }

  private static Map<String, String> ordered(String... namesAndTexts) {
    Map<String, String> row = new LinkedHashMap<>();
    for (int i = 0; i < namesAndTexts.length; i += 2) {
      row.put(namesAndTexts[i], namesAndTexts[i + 1]);
    }
    return row;
  }
}
