package io.registrar.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.registrar.RegistrarObserver;
import io.registrar.failover.FailoverStatus;
import io.registrar.internal.tools.meter.BackupInterval;
import io.registrar.internal.tools.meter.ElectorMeters;
import io.registrar.internal.tools.meter.Gauges;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import io.registrar.snapshot.BackupOptions;
import io.registrar.spi.Storage;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * [For embedders] The meters that the shipped alerts and dashboard use, in a Micrometer registry of
 * your own. Have it observe the elector's commits, and watch the rest:
 *
 * <pre>{@code
 * RegistrarMeters meters = new RegistrarMeters(meterRegistry);
 * elector.observe(meters);
 * meters.watch(elector);
 * }</pre>
 *
 * <p>A gauge is NaN while its value is unknown, such as the version on a standby that has not
 * served a read. Thread-safe.
 */
public final class RegistrarMeters implements RegistrarObserver {
  private static final Duration[] COMMIT_BUCKETS =
      IntStream.of(1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final MeterRegistry meters;
  private final Gauges gauges;
  private final Timer fetches;
  private final Timer stores;
  private final Timer commits;
  private final DistributionSummary batches;
  private final Counter operations;
  private final Counter unchanged;
  private final Counter refused;
  private final Counter records;
  private final Counter bytes;

  /** Registers the meters in the given registry. */
  public RegistrarMeters(MeterRegistry meters) {
    this.meters = meters;
    this.gauges = new Gauges(meters);
    this.fetches =
        Timer.builder("registrar.state.fetch")
            .description("How long recoveries took to read the registry.")
            .register(meters);
    this.stores =
        Timer.builder("registrar.state.store")
            .description("How long commits took.")
            .register(meters);
    this.commits =
        Timer.builder("registrar.commit")
            .description("How long commits took; a histogram, for percentiles over any time.")
            .serviceLevelObjectives(COMMIT_BUCKETS)
            .register(meters);
    this.operations = counter("registrar.operations", "Operations that were answered.");
    this.unchanged = counter("registrar.operations.unchanged", "Operations that changed nothing.");
    this.refused = counter("registrar.operations.refused", "Operations that were refused.");
    this.records = counter("registrar.records.written", "Records put or deleted.");
    this.bytes = counter("registrar.written.bytes", "Bytes of the batches that were written.");
    // A counter that appears with its first failure shows no rate.
    Arrays.stream(Failure.values()).forEach(this::failures);
    this.batches =
        DistributionSummary.builder("registrar.batch.size")
            .description("Operations that shared a commit.")
            .register(meters);
  }

  @Override
  public void recovered(Duration fetch, long records, long bytes) {
    fetches.record(fetch);
  }

  @Override
  public void answered(BatchReport report) {
    operations.increment(report.operations());
    unchanged.increment(report.unchanged());
    refused.increment(report.refused());
    records.increment(report.records());
    bytes.increment(report.bytes());
    if (report.store().isPresent()) {
      stores.record(report.store().get());
      commits.record(report.store().get());
      batches.record(report.operations());
    }
  }

  @Override
  public void failed(Failure failure, int operations) {
    failures(failure).increment(operations);
  }

  private Counter failures(Failure failure) {
    return Counter.builder("registrar.failures")
        .description("Operations that failed, or were not accepted.")
        .tag("kind", failure.name().toLowerCase(Locale.ROOT))
        .register(meters);
  }

  private Counter counter(String name, String help) {
    return Counter.builder(name).description(help).register(meters);
  }

  /**
   * Registers meters for this master's terms, queue and copy of the registry, its storage and the
   * storage's certificate, the disk of its work directory, and the last backup.
   */
  public void watch(LeaderElector elector) {
    new ElectorMeters(elector, meters)
        .register(() -> elector.lastCopy().map(RegistryCopy::registry));
  }

  /** Also reports the schedule of backups that you start yourself, so that a missing one shows. */
  public void watch(LeaderElector elector, BackupOptions backups) {
    BackupInterval.of(elector).set(backups.interval());
    watch(elector);
  }

  /**
   * Registers the storage's gauges as {@code registrar.storage.NAME}, and when the first of its
   * certificates expires. Needed only without an elector.
   */
  public void watch(Storage storage) {
    gauges.addStorage(() -> Optional.of(storage));
  }

  /**
   * Registers gauges for agent re-registration after a failover.
   *
   * @param status of the {@code AgentFailover} of the present term, if this master leads
   */
  public void watchFailover(Supplier<Optional<FailoverStatus>> status) {
    gauges.add(
        "failover.recovered",
        "Agents that the recovery found registered.",
        () -> status.get().map(FailoverStatus::recovered));
    gauges.add(
        "failover.reregistered",
        "Recovered agents that have re-registered.",
        () -> status.get().map(FailoverStatus::returned));
    gauges.add(
        "failover.missing",
        "Recovered agents that have neither re-registered nor been marked unreachable.",
        () -> status.get().map(FailoverStatus::missing));
    gauges.add(
        "failover.limited",
        "Missing agents waiting for the removal rate limit.",
        () -> status.get().map(FailoverStatus::limited));
    gauges.add(
        "failover.unreachable",
        "Recovered agents that were marked unreachable.",
        () -> status.get().map(FailoverStatus::unreachable));
  }
}
