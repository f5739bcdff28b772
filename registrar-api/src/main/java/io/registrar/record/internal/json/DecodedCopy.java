package io.registrar.record.internal.json;

import org.jspecify.annotations.Nullable;

/**
 * Builds from a plain value what Jackson would decode from its JSON, with the same classes and
 * order, and through the same constructors. Parsing would double the cost of an operation that
 * reads a record and puts it again. {@code OneValueTest} compares the two.
 */
@FunctionalInterface
interface DecodedCopy {
  /**
   * @throws UnusualJsonException if only decoding can tell
   */
  @Nullable Object of(@Nullable Object value) throws UnusualJsonException;
}
