package io.registrar.campaign.check;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/** What a process holds in a calm moment, after a full collection. */
public record Usage(long heapBytes, long threads, long descriptors) {
  /** A third of these must reach beyond the first rounds, in which the registry itself grows. */
  private static final int ENOUGH_SAMPLES = 15;

  /**
   * Fails if the last third of one process's samples lies wholly above the first third. The margins
   * are for pools, and for caches that fill during the first minutes.
   */
  public static void requireNoGrowth(String process, List<Usage> samples) {
    if (samples.size() >= ENOUGH_SAMPLES) {
      require(process + "'s heap", samples, Usage::heapBytes, 16 << 20);
      require(process + "'s number of threads", samples, Usage::threads, 8);
      require(process + "'s number of descriptors", samples, Usage::descriptors, 12);
    }
  }

  private static void require(
      String what, List<Usage> samples, ToLongFunction<Usage> measure, long margin) {
    long[] all = samples.stream().mapToLong(measure).toArray();
    int third = all.length / 3;
    long early = Arrays.stream(all, 0, third).max().orElseThrow();
    long late = Arrays.stream(all, all.length - third, all.length).min().orElseThrow();
    if (late > early + margin) {
      throw new Violation(what + " grows", Arrays.toString(all));
    }
  }
}
