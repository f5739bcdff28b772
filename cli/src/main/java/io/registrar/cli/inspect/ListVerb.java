package io.registrar.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.registrar.cli.CannotRunException;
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
  public Integer call() throws CannotRunException, InterruptedException {
    if (kind == null && source.isMaster()) {
      // Only a confirmed leader knows the current counts; any other master reads its storage.
      Optional<JsonNode> counts =
          source
              .client()
              .askIfOffered("/records")
              .filter(answer -> !answer.has("ageMillis"))
              .map(answer -> answer.path("kinds"))
              .filter(JsonNode::isObject);
      if (counts.isPresent()) {
        Map<String, Long> kinds = new TreeMap<>();
        counts.get().properties().forEach(it -> kinds.put(it.getKey(), it.getValue().asLong()));
        printKinds(kinds);
        return ExitStatus.OK.status();
      }
    }
    return super.call();
  }

  @Override
  ExitStatus print(Found found) throws StorageException {
    if (kind == null) {
      Map<String, Long> kinds = new TreeMap<>();
      for (Optional<StoredRecord> next = found.next(); next.isPresent(); next = found.next()) {
        kinds.merge(next.get().key().kind(), 1L, Long::sum);
      }
      printKinds(kinds);
      return ExitStatus.OK;
    }
    Table table = new Table(out());
    long rows = 0;
    for (Optional<StoredRecord> next = found.next(); next.isPresent(); next = found.next()) {
      if (form() == OutputForm.JSON) {
        out().print(SnapshotFile.line(next.get()) + System.lineSeparator());
      } else {
        table.add(Cells.of(next.get()));
      }
      if (++rows % Table.LAYOUT_ROWS == 0 && out().checkError()) { // which flushes
        break;
      }
    }
    table.finish();
    return ExitStatus.OK;
  }

  private void printKinds(Map<String, Long> kinds) {
    Table table = new Table(out());
    kinds.forEach(
        (name, records) -> {
          if (form() == OutputForm.JSON) {
            out()
                .println(
                    JsonNodeFactory.instance
                        .objectNode()
                        .put("kind", name)
                        .put("records", records));
          } else {
            table.add(ordered("kind", Cells.printable(name), "records", String.valueOf(records)));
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
