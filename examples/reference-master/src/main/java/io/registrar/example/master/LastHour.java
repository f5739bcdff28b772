package io.registrar.example.master;

import io.registrar.Registrar;
import io.registrar.example.master.metric.AgentCensus;
import io.registrar.example.master.metric.AgentCounts;
import io.registrar.example.master.metric.RegistrarMetrics;
import io.registrar.example.master.metric.Work;
import io.registrar.record.Registry;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the master did over the last hour, for small plots: a moment every ten seconds, in memory,
 * and the oldest is forgotten for each new one. Thread-safe.
 */
@Singleton
public final class LastHour {
  private static final Logger LOG = LoggerFactory.getLogger(LastHour.class);

  /** How far moments are apart. */
  public static final Duration STEP = Duration.ofSeconds(10);

  private static final int MOST = (int) Duration.ofHours(1).dividedBy(STEP);

  private final Leader leader;
  private final RegistrarMetrics metrics;
  private final AgentCensus census;
  private final RingBuffer<Moment> moments = new RingBuffer<>(MOST);
  private long lookedAt = System.nanoTime();

  @Inject
  LastHour(Leader leader, RegistrarMetrics metrics, AgentCensus census) {
    this.leader = leader;
    this.metrics = metrics;
    this.census = census;
  }

  /**
   * How it was.
   *
   * @param at when
   * @param work what was done since the moment before, if this master led
   * @param agents how many there were, so far as it was known
   */
  public record Moment(Instant at, Optional<Work> work, Optional<AgentCounts> agents) {}

  /**
   * Begins to watch; what it gives ends that.
   *
   * @param leads completes when this master first leads: a moment to remember
   */
  public AutoCloseable begin(CompletableFuture<?> leads) {
    ScheduledExecutorService clock =
        Executors.newSingleThreadScheduledExecutor(
            task -> {
              Thread thread = new Thread(task, "registrar-last-hour");
              thread.setDaemon(true);
              return thread;
            });
    clock.scheduleAtFixedRate(this::look, 0, STEP.toMillis(), TimeUnit.MILLISECONDS);
    leads.thenRunAsync(this::look, clock);
    return clock::shutdownNow;
  }

  /** The moments that are remembered, the oldest first. */
  public List<Moment> moments() {
    return moments.all();
  }

  /** What is thrown here would end all that follows. */
  private void look() {
    try {
      moments.add(moment(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    } catch (RuntimeException e) {
      LOG.warn("a moment is missing in the plots of the last hour", e);
    }
  }

  private Moment moment(Instant at) {
    long now = System.nanoTime(); // a machine that is busy looks late
    Work done = metrics.takeRecent(Duration.ofNanos(now - lookedAt));
    lookedAt = now;
    Optional<Registry> own = leader.registrar().map(Registrar::registry);
    return new Moment(at, own.map(registry -> done), own.or(this::youngCopy).map(census::of));
  }

  /** An older copy tells nothing of this moment, and for a plot alone none is read. */
  private Optional<Registry> youngCopy() {
    return leader
        .standby()
        .flatMap(Standby::copied)
        .filter(copy -> copy.age().compareTo(STEP) < 0)
        .map(Standby.Copy::registry);
  }
}
