package io.registrar.campaign.check;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The time that leaders must have measured for expiry. Only that counts in which one was seen to
 * commit promptly, so a busy machine makes it less, never more. In microseconds. Not thread-safe.
 */
final class ServedTime {
  /** Two renewals that take longer together prove nothing about the time between them. */
  private static final long PROMPT = 1_500_000;

  /** A term may be over before its first round of expiry has committed anything. */
  private static final long START = 2_000_000;

  private final Map<String, Renewal> latest = new HashMap<>();
  private final TreeMap<Long, Span> byBeginning = new TreeMap<>();

  private record Span(String term, long length) {}

  void add(Renewal renewal) {
    Renewal before = latest.put(renewal.term(), renewal);
    if (before != null
        && before.asked() < renewal.asked()
        && renewal.answered() - before.asked() <= PROMPT) {
      byBeginning.put(before.asked(), new Span(renewal.term(), renewal.asked() - before.asked()));
    }
  }

  /** From a time until a renewal. Earlier terms count half, since a kill may lose the rest. */
  long between(long from, Renewal until) {
    Map<String, Long> byTerm = new HashMap<>();
    byBeginning
        .subMap(Math.min(from, until.asked()), until.asked())
        .values()
        .forEach(span -> byTerm.merge(span.term, span.length, Long::sum));
    return byTerm.entrySet().stream()
        .mapToLong(
            it -> Math.max(0, it.getValue() - START) / (it.getKey().equals(until.term()) ? 1 : 2))
        .sum();
  }
}
