package io.registrar.admin.internal.metric;

import io.registrar.Registrar;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import io.registrar.record.Registry;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** Samples metrics every ten seconds and keeps the last hour in memory, for plots. Thread-safe. */
public final class LastHour {

  /** The sampling interval. */
  public static final Duration STEP = Duration.ofSeconds(10);

  private static final int MAX_SAMPLES = (int) Duration.ofHours(1).dividedBy(STEP);

  private final ServedRegistry served;
  private final RegistrarMetrics metrics;
  private final Census census;
  private final RingBuffer<Sample> samples = new RingBuffer<>(MAX_SAMPLES);
  private long sampledAt = System.nanoTime();

  public LastHour(ServedRegistry served, RegistrarMetrics metrics, Census census) {
    this.served = served;
    this.metrics = metrics;
    this.census = census;
  }

  /**
   * One sample.
   *
   * @param at when it was taken
   * @param work the activity since the previous sample, if this master was leading
   * @param counts the census by name, if known
   */
  public record Sample(Instant at, Optional<Work> work, Optional<Map<String, Integer>> counts) {}

  /** A named group of counts of records. */
  public record Census(String name, Map<String, ToIntFunction<Registry>> counts) {
    private Map<String, Integer> of(Registry registry) {
      Map<String, Integer> now = new HashMap<>();
      counts.forEach((key, count) -> now.put(key, count.applyAsInt(registry)));
      return now;
    }
  }

  public Census census() {
    return census;
  }

  /**
   * Starts sampling; run the result to stop.
   *
   * @param leads completes when this master first leads, which triggers an extra sample
   */
  public Runnable begin(CompletableFuture<?> leads) {
    ScheduledExecutorService clock = Daemons.scheduler("registrar-last-hour");
    clock.scheduleAtFixedRate(this::sample, 0, STEP.toMillis(), TimeUnit.MILLISECONDS);
    // The census must not compete with the new leader's first writes.
    leads.thenRun(() -> clock.schedule(this::sample, 250, TimeUnit.MILLISECONDS));
    return clock::shutdownNow;
  }

  /** The retained samples, oldest first. */
  public List<Sample> samples() {
    return samples.all();
  }

  private void sample() {
    samples.add(measure(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  private Sample measure(Instant at) {
    long now = System.nanoTime(); // a busy machine may sample late
    Work done = metrics.takeRecent(Duration.ofNanos(now - sampledAt));
    sampledAt = now;
    Optional<Registry> own = served.registrar().map(Registrar::registry);
    return new Sample(at, own.map(registry -> done), own.or(this::freshCopy).map(census::of));
  }

  /** Ignores a stale copy; a plot is not worth a read from the storage. */
  private Optional<Registry> freshCopy() {
    return served
        .elector()
        .flatMap(LeaderElector::lastCopy)
        .filter(copy -> copy.age().compareTo(STEP) < 0)
        .map(RegistryCopy::registry);
  }
}
