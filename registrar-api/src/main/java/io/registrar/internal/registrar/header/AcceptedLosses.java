package io.registrar.internal.registrar.header;

import io.registrar.RegistryLoss;
import io.registrar.internal.base.value.Formats;
import io.registrar.spi.Floor;
import java.util.Collections;
import java.util.Comparator;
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
public record AcceptedLosses(String by, List<RegistryLoss> losses) {
  /** Keeps the header within its limit. A further loss frees the place of an old one. */
  private static final int KEPT = 8;

  /** The loss with the highest version always stays, because fencing tokens count from it. */
  public AcceptedLosses with(RegistryLoss loss) {
    List<RegistryLoss> all = Stream.concat(Stream.of(loss), losses.stream()).distinct().toList();
    RegistryLoss highest = Collections.max(all, Comparator.comparingLong(RegistryLoss::version));
    Stream<RegistryLoss> kept =
        all.indexOf(highest) < KEPT
            ? all.stream().limit(KEPT)
            : Stream.concat(all.stream().limit(KEPT - 1), Stream.of(highest));
    return new AcceptedLosses(by, kept.toList());
  }

  /** Whether what a master has seen is part of an accepted loss. */
  boolean cover(RegistryLoss seen) {
    return losses.stream()
        .anyMatch(
            loss -> isWithin(seen, loss.registry(), beyond(loss).epoch(), beyond(loss).version()));
  }

  /**
   * A position beyond what any master can have seen of the lost commits. A rolled-back registry
   * continues from there, so every witness is satisfied and no version is used twice.
   */
  public static Floor beyond(RegistryLoss loss) {
    return new Floor(loss.epoch() + Formats.AHEAD, loss.version() + Formats.AHEAD);
  }

  /** Whether what was seen is of that registry, and no further than that position. */
  static boolean isWithin(RegistryLoss seen, String id, long lastEpoch, long lastVersion) {
    return seen.registry().equals(id) && seen.epoch() <= lastEpoch && seen.version() <= lastVersion;
  }
}
