package io.registrar.cli.inspect;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.internal.tools.inspect.HistoryFilter;
import io.registrar.record.AuditEntry;
import io.registrar.record.RecordType;
import io.registrar.snapshot.Selection;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** [Internal] {@code registrar history}: who did what to which records. */
@Command(
    name = "history",
    customSynopsis = "registrar history [FILTER...] [--master=URL | --registry=NAME OPTION...]",
    sortOptions = false,
    description = "Shows who did what, and when, oldest first.")
public final class HistoryVerb extends InspectVerb {
  @Option(names = "--id", paramLabel = "ID", description = "Shows only entries about this record.")
  private @Nullable String id;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "Shows only entries about records of this kind.")
  private @Nullable String kind;

  @Option(
      names = "--caller",
      paramLabel = "NAME",
      description = "Shows only what this user has done.")
  private @Nullable String caller;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Shows only entries from this time on, such as 2027-01-05T09:00Z.")
  private @Nullable String since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Shows only entries before this time.")
  private @Nullable String until;

  private final Map<String, StoredRecord> inOrder = new TreeMap<>();
  private RecordType<AuditEntry> reading = AuditEntry.TYPE;

  public HistoryVerb(StorageCatalog catalog) {
    super(catalog);
  }

  @Override
  Selection selection() {
    return new Selection(Optional.of(reading.kind()), Optional.empty());
  }

  /** Merges two kinds: decisions are stored separately, so routine entries cannot evict them. */
  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    HistoryFilter filter =
        new HistoryFilter(
            Optional.ofNullable(kind),
            Optional.ofNullable(id),
            Optional.ofNullable(caller),
            time("--since", since),
            time("--until", until));
    reading = AuditEntry.DECISION;
    super.call();
    reading = AuditEntry.TYPE;
    int status = super.call();
    print(filter);
    return status;
  }

  @Override
  ExitStatus print(Found found) throws StorageException {
    for (Optional<StoredRecord> next = found.next(); next.isPresent(); next = found.next()) {
      inOrder.put(next.get().key().id(), next.get());
    }
    return ExitStatus.OK;
  }

  private Optional<Instant> time(String option, @Nullable String text) {
    try {
      return Optional.ofNullable(text).map(HistoryFilter::time);
    } catch (IllegalArgumentException e) {
      throw misused(option + ": " + e.getMessage());
    }
  }

  private void print(HistoryFilter filter) {
    Table table = new Table(out());
    for (StoredRecord record : inOrder.values()) {
      AuditEntry entry = AuditEntry.TYPE.codec().decode(record.value());
      if (!filter.test(entry)) {
        continue;
      }
      if (form() == OutputForm.JSON) {
        out().println(new String(record.value(), StandardCharsets.UTF_8));
      } else {
        table.add(row(entry));
      }
    }
    table.finish();
  }

  private static Map<String, String> row(AuditEntry entry) {
    Map<String, String> row = new LinkedHashMap<>();
    row.put("at", entry.at().toString());
    row.put("principal", Cells.printable(entry.principal()));
    row.put("action", Cells.printable(entry.action()));
    row.put("subjects", Cells.printable(String.join(", ", entry.subjects())));
    row.put("detail", Cells.printable(entry.detail()));
    return row;
  }
}
