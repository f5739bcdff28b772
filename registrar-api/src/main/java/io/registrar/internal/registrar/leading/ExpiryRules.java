package io.registrar.internal.registrar.leading;

import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.expiry.ExpiryRule;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.record.RecordType;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Translates what an embedder's types say about expiry. */
final class ExpiryRules {
  private ExpiryRules() {}

  static List<ExpiryRule<?>> rulesOf(List<RecordType<?>> types) {
    return types.stream().<ExpiryRule<?>>flatMap(type -> ruleOf(type).stream()).toList();
  }

  /** The kinds whose records can expire. */
  static List<String> kindsOf(List<ExpiryRule<?>> rules) {
    return Stream.concat(Stream.of(Receipt.KIND), rules.stream().map(it -> it.type().kind()))
        .toList();
  }

  private static <V> Optional<ExpiryRule<V>> ruleOf(RecordType<V> type) {
    Optional<Function<V, DraftOperation<?>>> operation =
        type.operationOnExpiry().map(given -> value -> DraftOperation.of(given.apply(value)));
    return type.expiry()
        .map(it -> new ExpiryRule<>(type, it.stamp(), any -> it.retention(), operation));
  }
}
