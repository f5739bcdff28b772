package io.registrar.internal.registrar.request;

import io.registrar.record.RecordType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a request has taken effect. A stored format: never rename a component.
 *
 * @param id a hash of the request's idempotency key and that key's scope
 * @param fingerprint a hash of the caller's fingerprint of the request's content
 * @param result the result of the operation, as JSON
 * @param keptSeconds the retention of this receipt. It is stored here so that no tool or other
 *     version of the program removes the receipt early
 * @param resultClass the name of the result's class; null if the result has no fields, and in
 *     receipts of 1.10.0 and before
 * @param migration the last one that the records had had; null if the result has no fields and is
 *     no record, and in receipts of 2.0.0 and before
 * @param kind the result's, if it is a record
 */
public record Receipt(
    String id,
    String fingerprint,
    String result,
    Instant at,
    long keptSeconds,
    @Nullable String resultClass,
    @Nullable Integer migration,
    @Nullable String kind) {
  /** A compile-time constant, so that using the kind does not load the codec of {@link #TYPE}. */
  public static final String KIND = "registrar-receipt";

  public static final RecordType<Receipt> TYPE =
      RecordType.json(KIND, Receipt.class, Receipt::id).heldAsBytes();
}
