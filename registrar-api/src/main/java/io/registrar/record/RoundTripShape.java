package io.registrar.record;

import org.jspecify.annotations.Nullable;

/**
 * A part of a record of whose class it is known how it is written and read. So a glance at a value
 * tells whether it comes back, at a small part of what reading it would cost.
 */
@FunctionalInterface
interface RoundTripShape {
  /** Whatever it is, it comes back. */
  RoundTripShape ALWAYS = value -> true;

  /** False if it must be tried. */
  boolean comesBack(@Nullable Object value);
}
