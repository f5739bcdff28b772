package io.registrar.tck.network;

import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** How often each kind of fault has really happened in the trials of one test. Thread-safe. */
final class FaultCounts {
  private final Map<Fate, Integer> counts = new EnumMap<>(Fate.class);
  private int forgotten;

  /** Lists the faults of these combinations, so that one which never happens shows as 0. */
  synchronized void expect(Collection<Combination> product) {
    product.stream()
        .filter(FaultCounts::hasAFault)
        .forEach(it -> counts.putIfAbsent(it.fault(), 0));
  }

  /** Counts a trial if its fault was injected, and returns its result. */
  synchronized Passed add(Combination it, Passed passed) {
    if (passed.result() == Result.INJECTED && hasAFault(it)) {
      counts.merge(it.fault(), passed.lacking().contains(it.fault()) ? 0 : 1, Integer::sum);
      forgotten += it.interference().forgets() ? 1 : 0;
    }
    return passed;
  }

  private static boolean hasAFault(Combination it) {
    return !it.exchange().equals(Exchange.NONE);
  }

  @Override
  public synchronized String toString() {
    String faults =
        counts.entrySet().stream()
            .map(it -> name(it.getKey()) + " " + it.getValue())
            .collect(Collectors.joining(", "));
    return (faults.isEmpty() ? "none" : faults)
        + (forgotten > 0 ? ", engine told to forget " + forgotten : "");
  }

  private static String name(Fate fault) {
    return fault.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
