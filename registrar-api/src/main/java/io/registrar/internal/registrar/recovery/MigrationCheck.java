package io.registrar.internal.registrar.recovery;

import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.header.HeaderMigration;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.record.Migration;
import io.registrar.record.MigrationNote;
import io.registrar.record.Records;
import java.util.List;
import java.util.Optional;

/**
 * Compares a program's migrations with those that a registry has had. A header knows only the
 * latest, so what the records have shown is held against it for as long as it stays the same.
 * Thread-safe.
 */
public final class MigrationCheck {
  private record Misfit(String registry, HeaderMigration had, String why) {}

  private final List<Migration> known;
  private final boolean readsNoValue;
  private volatile Optional<Misfit> found = Optional.empty();

  MigrationCheck(RegistrarOptions options) {
    known = options.migrations();
    readsNoValue = options.isTool();
  }

  public void requireFit(RegistryHeader header) throws UnfitRegistryException {
    refuse(
        found
            .filter(it -> it.registry.equals(header.registry()) && it.had.equals(header.migrated()))
            .map(Misfit::why)
            .or(() -> header.migrated().misfit(known)));
  }

  public void requireFit(RegistryHeader header, Records records) throws UnfitRegistryException {
    if (known.isEmpty()) { // the notes' type would set Jackson up, which slows a start
      return;
    }
    Optional<String> misfit = MigrationNote.misfit(records, known);
    found = misfit.map(why -> new Misfit(header.registry(), header.migrated(), why));
    refuse(misfit);
  }

  private void refuse(Optional<String> misfit) throws UnfitRegistryException {
    if (misfit.isPresent() && !readsNoValue) {
      throw UnfitRegistryException.outdated(misfit.get());
    }
  }
}
