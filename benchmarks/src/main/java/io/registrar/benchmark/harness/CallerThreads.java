package io.registrar.benchmark.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * 64 threads that each wait for their write, as a server's do. They last as long as the process.
 */
public final class CallerThreads {
  private static final int THREADS = 64;

  /** Returns once the write with this number is durable. */
  @FunctionalInterface
  public interface Write {
    void perform(long number) throws Exception;
  }

  /**
   * @param rate in writes a second
   * @param millis the median latency
   */
  public record Pace(double rate, double millis) {}

  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final AtomicLong next;

  /** Begins with the write numbered {@code first}. */
  public CallerThreads(long first) {
    this.next = new AtomicLong(first);
  }

  /** Writes for a time, and waits for the last answer. A failed write fails the measurement. */
  public Pace measure(Write write, double seconds) throws Exception {
    long start = System.nanoTime();
    Callable<long[]> caller =
        () -> {
          LongStream.Builder nanos = LongStream.builder();
          do {
            long began = System.nanoTime();
            write.perform(next.getAndIncrement());
            nanos.add(System.nanoTime() - began);
          } while (Measurements.secondsSince(start) < seconds);
          return nanos.build().toArray();
        };
    List<long[]> ofEach = new ArrayList<>();
    for (Future<long[]> done : threads.invokeAll(Collections.nCopies(THREADS, caller))) {
      ofEach.add(done.get());
    }
    double took = Measurements.secondsSince(start);
    long[] all = ofEach.stream().flatMapToLong(LongStream::of).sorted().toArray();
    return new Pace(all.length / took, all[all.length / 2] / 1e6);
  }
}
