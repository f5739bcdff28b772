package io.registrar.benchmark.harness;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The machine's processor time since boot, in clock ticks. Time that a hypervisor withheld is left
 * out.
 */
public record ProcessorUse(long busy, long idle) {
  public static ProcessorUse now() throws IOException {
    // user, nice, system, idle, iowait, irq, softirq
    long[] ticks =
        Stream.of(ProcFiles.lines("stat").get(0).split(" +"))
            .skip(1)
            .limit(7)
            .mapToLong(Long::parseLong)
            .toArray();
    long idle = ticks[3] + ticks[4];
    return new ProcessorUse(Arrays.stream(ticks).sum() - idle, idle);
  }

  /** The share of all processors that was in use since this reading, from 0 to 1. */
  public double shareSince() throws IOException {
    ProcessorUse now = now();
    return (now.busy - busy) / Math.max(1.0, now.busy - busy + now.idle - idle);
  }
}
