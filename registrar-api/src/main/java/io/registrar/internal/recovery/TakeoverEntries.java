package io.registrar.internal.recovery;

import io.registrar.Ages;
import io.registrar.Principal;
import io.registrar.RegistrarOptions;
import io.registrar.internal.audit.AuditRing;
import io.registrar.internal.edit.Draft;
import io.registrar.internal.edit.RegisteredTypes;
import io.registrar.internal.edit.Tokens;
import io.registrar.internal.header.Acceptance;
import io.registrar.internal.header.RegistryHeader;
import io.registrar.record.AuditEntry;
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
 * A leader writes them with its first commit, whose header marks them as noted, so each is written
 * once. The tool that accepts a loss puts no record: a restored log would count as led.
 *
 * @param records the records with the entries
 * @param changed the keys of the added and evicted entries
 */
record TakeoverEntries(Records records, Set<RecordKey> changed) {
  private static final RecordType<AuditEntry> REGISTRY =
      RecordType.json("registry", AuditEntry.class, AuditEntry::action);

  /** Expires no decision, because the local clock has not been compared with another yet. */
  private static final Ages NOTHING_IS_OLD = Ages.by(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

  static TakeoverEntries addTo(
      Records records, RegistryHeader header, boolean migrated, RegistrarOptions options) {
    List<Acceptance> unnoted = header.ownAcceptances().stream().filter(it -> !it.noted()).toList();
    if (unnoted.isEmpty() && !migrated) {
      return new TakeoverEntries(records, Set.of());
    }
    Draft edit =
        new Draft(
            records,
            new RegisteredTypes(options.types()),
            Principal.MASTER,
            options.clock().instant(),
            NOTHING_IS_OLD,
            Tokens.NONE);
    unnoted.forEach(
        one ->
            edit.decisions(
                "loss accepted", REGISTRY, List.of(one.loss().registry()), one.detail()));
    if (migrated) {
      String last = options.migrations().get(options.migrations().size() - 1).toString();
      edit.decisions("records migrated", REGISTRY, List.of(header.registry()), "up to " + last);
    }
    AuditRing.Added added =
        AuditRing.of(records, options.auditLimits(), options.decisionsKept(), NOTHING_IS_OLD)
            .with(edit, 0);
    return new TakeoverEntries(added.records(), added.changed());
  }
}
