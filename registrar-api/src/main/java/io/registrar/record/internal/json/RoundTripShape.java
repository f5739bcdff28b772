package io.registrar.record.internal.json;

import org.jspecify.annotations.Nullable;

/**
 * A cheap round-trip check for a type whose JSON mapping is known. It inspects the value instead of
 * decoding it, which gives many callers on a log of one 1.13 to 1.22 times the rate.
 */
@FunctionalInterface
interface RoundTripShape {
  /** For types whose values all survive a round trip. */
  RoundTripShape ALWAYS = value -> true;

  /** False if a full round trip is needed. */
  boolean roundTrips(@Nullable Object value);
}
