package io.registrar.internal.elector.named;

import static java.util.stream.Collectors.toUnmodifiableMap;

import io.registrar.Principal;
import io.registrar.internal.elector.definition.Definition;
import io.registrar.internal.elector.named.CallMessage.Request;
import io.registrar.record.FormerResults;
import io.registrar.record.FormerValues;
import io.registrar.record.Migration;
import io.registrar.record.MigrationNote;
import io.registrar.record.Migrator;
import io.registrar.record.RecordType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells whether a call means the same to this program and to its caller. A migration may change a
 * record's meaning and leave its fields alone, and nothing converts an input or a result.
 * Immutable.
 */
public final class ProgramVersion {
  private final int latest;
  private final List<String> seals;

  /** For each operation, the last migration that makes records which it takes or gives. */
  private final Map<String, Integer> needed;

  public ProgramVersion(
      List<Migration> migrations,
      List<RecordType<?>> types,
      Collection<Definition<?, ?>> operations) {
    latest = Migrator.newest(migrations);
    seals =
        migrations.stream()
            .flatMap(it -> MigrationNote.of(it).stream())
            .map(MigrationNote::seal)
            .toList();
    FormerResults made = new FormerValues(migrations, types).results();
    needed =
        operations.stream()
            .collect(
                toUnmodifiableMap(
                    Definition::name,
                    it ->
                        Math.max(
                            made.lastMaking(it.inputs().classes()),
                            made.lastMaking(it.results().classes()))));
  }

  Request request(Definition<?, ?> operation, String input, Principal who) {
    int form = operation.results().form();
    return new Request(
        operation.name(), input, who.name(), latest, form, seals, neededBy(operation));
  }

  /** Why this program must not perform the request; empty if it may. */
  Optional<String> misfit(Request request, Definition<?, ?> operation) {
    int shared = sharedWith(request);
    if (shared == latest && shared == request.migration()) {
      return Optional.empty();
    } else if (request.form() != operation.results().form()) {
      return Optional.of(
          "a migration lies between the caller's form of the result and the leader's");
    }
    int last = Math.max(request.needed(), neededBy(operation));
    return last <= shared
        ? Optional.empty()
        : Optional.of(
            "the input or the result can hold a record that migration "
                + last
                + " converts, and the caller's migrations are not the leader's");
  }

  /**
   * The last migration that both have. Two branches may have given one number to different ones.
   */
  private int sharedWith(Request request) {
    int number = Math.min(latest, request.migration());
    String prefix = number + ":";
    return seals.stream().anyMatch(it -> it.startsWith(prefix) && request.seals().contains(it))
        ? number
        : 0;
  }

  private int neededBy(Definition<?, ?> operation) {
    return needed.getOrDefault(operation.name(), 0);
  }
}
