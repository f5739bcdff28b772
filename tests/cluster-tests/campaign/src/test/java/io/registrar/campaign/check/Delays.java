package io.registrar.campaign.check;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The time that a busy machine has taken from each process, which excuses what is judged by the
 * clock. Times are in microseconds. Thread-safe.
 *
 * <p>Time for which a process waits for a processor or for the real disk does not count towards a
 * trial's 25 s without an acknowledgement. The end of a term is excused if such a wait reached 0.3
 * s within one second during the 7 s before.
 */
public final class Delays {
  /** The process that carries all links, and the real disk under all simulated ones. */
  public static final String CAMPAIGN = "the campaign";

  private static final long SECOND = 1_000_000;

  /** A lease lapses after 650 ms of delay, of which one process need not have caused all. */
  private static final long ENOUGH_IN_A_SECOND = 300_000;

  /** The lease, the elector's patience after it, and a second for the delay itself. */
  private static final long LOOK_BACK = 7 * SECOND;

  /** Longer than any wait that is judged. */
  private static final long KEPT = 120 * SECOND;

  /** How a delay was measured. Two measures may see the same one, so they are never added. */
  public enum Measure {
    STOOD_STILL("stood still"),
    STARVED("had a thread wait for a processor"),
    REAL_DISK("waited for the real disk");

    private final String words;

    Measure(String words) {
      this.words = words;
    }
  }

  private record Source(String process, Measure measure) {}

  private record Delay(Source source, long from, long until) {}

  private final Deque<Delay> delays = new ArrayDeque<>();

  /** Notes a delay of this length that has just ended. */
  public synchronized void add(String process, Measure measure, long length, long until) {
    if (length > 0) {
      delays.add(new Delay(new Source(process, measure), until - length, until));
    }
    while (!delays.isEmpty() && delays.peek().until() < until - KEPT) {
      delays.remove();
    }
  }

  /** The most that one of these processes has lost between two times. */
  public long lost(Collection<String> processes, long from, long until) {
    return bySource(processes).values().stream()
        .mapToLong(some -> overlap(some, from, until))
        .max()
        .orElse(0);
  }

  /** What can have cost a term that ended at this time its lease; empty if nothing. */
  public Optional<String> excuse(Collection<String> processes, long end) {
    for (Map.Entry<Source, List<Delay>> of : bySource(processes).entrySet()) {
      for (Delay first : of.getValue()) {
        long from = Math.max(first.from(), end - LOOK_BACK);
        long lost = overlap(of.getValue(), from, Math.min(end, from + SECOND));
        if (lost >= ENOUGH_IN_A_SECOND) {
          String who = of.getKey().process() + " " + of.getKey().measure().words;
          return Optional.of(
              who
                  + " for "
                  + lost / 1000
                  + " ms of a second, "
                  + (end - from) / 1000
                  + " ms before");
        }
      }
    }
    return Optional.empty();
  }

  private synchronized Map<Source, List<Delay>> bySource(Collection<String> processes) {
    return delays.stream()
        .filter(it -> processes.contains(it.source().process()))
        .collect(Collectors.groupingBy(Delay::source));
  }

  private static long overlap(List<Delay> some, long from, long until) {
    return some.stream()
        .mapToLong(it -> Math.max(0, Math.min(until, it.until()) - Math.max(from, it.from())))
        .sum();
  }
}
