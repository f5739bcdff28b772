package io.registrar.internal.registrar.recovery;

import io.registrar.internal.registrar.header.HeaderMigration;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.record.MigrationMark;
import io.registrar.record.Migrator;
import io.registrar.record.Records;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * What a takeover leaves behind if it fails now, in words for its error. One thread writes, and any
 * may read.
 */
final class TakeoverProgress {
  private static final String GO_ON =
      "Only a program with that migration can lead, and the next one that does goes on from there";

  private final Migrator migrator;
  private volatile String setAside = "";

  /** Lazy, because it counts records. */
  private volatile Supplier<String> conversion = () -> "";

  TakeoverProgress(Migrator migrator) {
    this.migrator = migrator;
  }

  /** An earlier takeover may have stopped midway. */
  void found(RegistryHeader header) {
    HeaderMigration had = header.migrated();
    if (had.begun() > had.done()) {
      conversion = () -> ". Migration " + had.begun() + " has stopped midway. " + GO_ON;
    }
  }

  void setAside(int records) {
    setAside =
        records == 1
            ? ". One record was set aside, and stays so"
            : String.format(Locale.ROOT, ". %,d records were set aside, and stay so", records);
  }

  /** After so many of a conversion's commits. */
  void converted(Records stored, int commits, int planned) {
    MigrationMark mark = MigrationMark.in(stored);
    conversion =
        () ->
            mark.isConverting()
                ? String.format(
                    Locale.ROOT,
                    ". Migration %d has stopped midway, after %,d of %,d commits, with %,d records"
                        + " left. %s",
                    mark.begun(),
                    commits,
                    planned,
                    migrator.left(stored),
                    GO_ON)
                : ". All records have had migration " + mark.done() + ". " + GO_ON;
  }

  /** Sentences to append to the cause; empty if the records are as they were. */
  String words() {
    return setAside + conversion.get();
  }
}
