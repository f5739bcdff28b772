package io.registrar;

import java.util.List;
import java.util.stream.Stream;

/**
 * The other registries that an operator has declared lost, and that this one replaces. Part of the
 * header.
 *
 * @param by the registry that replaces them; a release that does not know this field hands it on to
 *     copies, for which it does not hold
 * @param losses the latest first
 */
record AcceptedLosses(String by, List<RegistryLoss> losses) {
  /** Keeps the header within its limit. */
  private static final int KEPT = 8;

  AcceptedLosses with(RegistryLoss loss) {
    return new AcceptedLosses(
        by, Stream.concat(Stream.of(loss), losses.stream()).distinct().limit(KEPT).toList());
  }

  /** Whether what a master has seen is part of an accepted loss. */
  boolean cover(RegistryLoss seen) {
    return losses.stream()
        .anyMatch(
            loss -> seen.isWithin(loss.registry(), loss.beyond().epoch(), loss.beyond().version()));
  }
}
