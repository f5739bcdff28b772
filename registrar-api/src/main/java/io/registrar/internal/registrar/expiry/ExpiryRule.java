package io.registrar.internal.registrar.expiry;

import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * When and how the records of one type expire.
 *
 * @param operation what runs in the commit that removes a record
 * @param <V> the type of the values
 */
public record ExpiryRule<V>(
    RecordType<V> type,
    Function<V, Optional<Instant>> stamp,
    Function<V, Duration> retention,
    Optional<Function<V, DraftOperation<?>>> operation) {
  static ExpiryRule<Receipt> ofReceipts() {
    return new ExpiryRule<>(
        Receipt.TYPE,
        it -> Optional.ofNullable(it.at()),
        it -> Duration.ofSeconds(it.keptSeconds()),
        Optional.empty());
  }
}
