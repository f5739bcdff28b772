package io.registrar.benchmark.harness;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Callers that each have one write outstanding. A failed write fails the measurement. */
public final class WriteLoad {
  /** Below the capacity of a registrar's queue. A write that waits for room is late. */
  private static final int MOST_OUTSTANDING = 5_000;

  private final WriteTarget target;
  private final AtomicLong next;

  /** Begins with the write numbered {@code first}. */
  public WriteLoad(WriteTarget target, long first) {
    this.target = target;
    this.next = new AtomicLong(first);
  }

  /** The number of the next write. */
  public long position() {
    return next.get();
  }

  public void writeOne() throws Exception {
    target.writeAndWait(next.getAndIncrement());
  }

  /** Writes until every agent exists. */
  public void fill(SampleAgents agents) throws Exception {
    submit(1000, () -> position() < agents.count());
  }

  /** Exercises the paths of many callers and of one, which differ. */
  public void warmUp(double seconds) throws Exception {
    rate(64, seconds * 0.6);
    rate(1, seconds * 0.4);
  }

  /** Reports the latency at 1,000 and at 10,000 writes a second. */
  public void reportLatencies(Trial trial) throws Exception {
    Latencies all = new Latencies();
    for (int run = 0; run < Latencies.RUNS; run++) {
      for (int rate : List.of(1_000, 10_000)) {
        all.add(Integer.toString(rate), latencies(rate, trial.options().pacedSeconds));
      }
    }
    all.report(trial);
  }

  /**
   * Each write's latency at a fixed offered rate, in milliseconds. It logs each stall. A write is
   * timed from when it was due, so a stall counts against every write that it holds up.
   */
  public double[] latencies(int rate, double seconds) throws Exception {
    double[] millis = new double[(int) Math.ceil(rate * seconds)];
    AtomicInteger started = new AtomicInteger();
    Instant began = Instant.now();
    long start = System.nanoTime();
    WriteTarget paced =
        number -> {
          int index = started.getAndIncrement();
          long due = start + index * 1_000_000_000L / rate;
          while (due - System.nanoTime() > 0) {
            LockSupport.parkNanos(due - System.nanoTime());
          }
          return target
              .write(number)
              .thenRun(() -> millis[index] = (System.nanoTime() - due) / 1e6);
        };
    new WriteLoad(paced, next.getAndAdd(millis.length))
        .submit(MOST_OUTSTANDING, () -> started.get() < millis.length);
    StallLog.in(millis, began, rate).forEach(System.out::println);
    return millis;
  }

  /** Writes a second, when one thread submits for all callers. */
  public double rate(int callers, double seconds) throws Exception {
    long first = position();
    long start = System.nanoTime();
    BooleanSupplier running = () -> Measurements.secondsSince(start) < seconds;
    if (callers == 1) {
      while (running.getAsBoolean()) {
        writeOne();
      }
    } else {
      submit(callers, running);
    }
    return (position() - first) / Measurements.secondsSince(start);
  }

  /** Submits writes while the condition holds, and waits for the last of them. */
  public void submit(int callers, BooleanSupplier running) throws Exception {
    Semaphore idle = new Semaphore(callers);
    AtomicReference<Throwable> failure = new AtomicReference<>();
    while (failure.get() == null && running.getAsBoolean()) {
      idle.acquire();
      target
          .write(next.getAndIncrement())
          .whenComplete(
              (result, e) -> {
                if (e != null) {
                  failure.set(e);
                }
                idle.release();
              });
    }
    idle.acquire(callers);
    if (failure.get() != null) {
      throw new ExecutionException(failure.get());
    }
  }
}
