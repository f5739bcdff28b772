package io.registrar.internal;

import java.util.Optional;

/** [Internal] A leadership that may know why its lease was lost. */
public interface ExplainedLoss {
  /** A sentence without a full stop; empty if no cause is known. Does not block or throw. */
  Optional<String> whyLost();
}
