package io.registrar.internal.registrar.recovery;

import io.registrar.Ages;
import io.registrar.Principal;
import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.audit.AuditRing;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.RegisteredTypes;
import io.registrar.internal.registrar.edit.Tokens;
import io.registrar.internal.registrar.header.Acceptance;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.record.AuditEntry;
import io.registrar.record.Migration;
import io.registrar.record.MigrationMark;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

/**
 * The history's entries for the losses that were accepted since the last lead, and for a migration.
 * Each goes with the commit whose header marks the loss as noted, or the migration as done, so it
 * is written once. The tool that accepts a loss puts no record: a restored log would count as led.
 *
 * @param records the records with the entries
 * @param changed the keys of the added and evicted entries
 */
record TakeoverEntries(Records records, Set<RecordKey> changed) {
  private static final RecordType<AuditEntry> REGISTRY =
      RecordType.json("registry", AuditEntry.class, AuditEntry::action);

  /** Expires no decision, because the local clock has not been compared with another yet. */
  private static final Ages NOTHING_IS_OLD = Ages.by(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

  static TakeoverEntries ofLosses(
      Records records, RegistryHeader header, RegistrarOptions options) {
    List<Acceptance> unnoted = header.ownAcceptances().stream().filter(it -> !it.noted()).toList();
    if (unnoted.isEmpty()) {
      return new TakeoverEntries(records, Set.of());
    }
    Draft edit = draft(records, options);
    unnoted.forEach(
        one ->
            edit.decisions(
                "loss accepted", REGISTRY, List.of(one.loss().registry()), one.detail()));
    return of(edit, records, options);
  }

  /** For records whose conversion has just ended. This program may have later migrations. */
  static TakeoverEntries ofConversion(
      Records records, RegistryHeader header, RegistrarOptions options) {
    int done = MigrationMark.in(records).done();
    Migration last =
        options.migrations().stream().filter(it -> it.number() == done).findFirst().orElseThrow();
    Draft edit = draft(records, options);
    edit.decisions("records migrated", REGISTRY, List.of(header.registry()), "up to " + last);
    return of(edit, records, options);
  }

  private static Draft draft(Records records, RegistrarOptions options) {
    return new Draft(
        records,
        new RegisteredTypes(options.types()),
        Principal.MASTER,
        options.clock().instant(),
        NOTHING_IS_OLD,
        Tokens.NONE);
  }

  private static TakeoverEntries of(Draft edit, Records records, RegistrarOptions options) {
    AuditRing.Added added =
        AuditRing.of(records, options.auditLimits(), options.decisionsKept(), NOTHING_IS_OLD)
            .with(edit, 0);
    return new TakeoverEntries(added.records(), added.changed());
  }
}
