package io.registrar.admin.internal.repair;

import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.witness.Unreadable;
import io.registrar.record.MigrationMark;
import io.registrar.record.Migrator;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The types in which a master expects its stored records. While a migration is pending, those are
 * the former types.
 *
 * @param refused the records that keep this master from leading
 */
record StoredForms(
    RegistrarOptions options, Migrator migrator, MigrationMark mark, Set<RecordKey> refused) {
  /**
   * @param stored has at least the mark; it is asked only if this master has migrations
   */
  static StoredForms at(ElectorView master, Supplier<Records> stored) {
    Migrator migrator = master.localCopy().latest().migrator();
    return new StoredForms(
        master.placement().options(),
        migrator,
        MigrationMark.in(migrator.isEmpty() ? Records.EMPTY : stored.get()),
        master.standing().unreadable().map(Unreadable::keys).map(Set::copyOf).orElse(Set.of()));
  }

  ValueCheck of(RecordKey key) {
    Optional<RecordType<?>> former = migrator.formerTypeOf(key, mark);
    return new ValueCheck(
        key,
        former.or(
            () -> options.types().stream().filter(it -> it.kind().equals(key.kind())).findAny()),
        options.clock(),
        migrator.knows(mark.done() + 1) && refused.contains(key));
  }
}
