package io.registrar.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.failover.FailoverStatus;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import io.registrar.spi.Storage;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * [For embedders] Meters of a registrar, its storage and its failover, under the names that the
 * reference master has. Register it as the registrar's observer, and have it watch the rest:
 *
 * <pre>{@code
 * RegistrarMeters meters = new RegistrarMeters(meterRegistry);
 * RegistrarOptions options = RegistrarOptions.leading(me).observer(meters).build();
 * meters.watch(elector);
 * }</pre>
 *
 * <p>A gauge is NaN while its value is unknown, such as the version on a standby that has not
 * served a read. Thread-safe.
 */
public final class RegistrarMeters implements RegistrarObserver {
  private final MeterRegistry meters;
  private final Timer fetches;
  private final Timer stores;
  private final DistributionSummary batches;

  /** Registers the meters in the given registry. */
  public RegistrarMeters(MeterRegistry meters) {
    this.meters = meters;
    this.fetches =
        Timer.builder("registrar.state.fetch")
            .description("How long recoveries took to read the registry.")
            .register(meters);
    this.stores =
        Timer.builder("registrar.state.store")
            .description("How long commits took.")
            .register(meters);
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
    count("registrar.operations", "Operations that were answered.", report.operations());
    count("registrar.operations.unchanged", "Operations that changed nothing.", report.unchanged());
    count("registrar.operations.refused", "Operations that were refused.", report.refused());
    count("registrar.records.written", "Records put or deleted.", report.records());
    count("registrar.written.bytes", "Bytes of the batches that were written.", report.bytes());
    if (report.store().isPresent()) {
      stores.record(report.store().get());
      batches.record(report.operations());
    }
  }

  @Override
  public void failed(Failure failure, int operations) {
    Counter.builder("registrar.failures")
        .description("Operations that failed, or were not accepted.")
        .tag("kind", failure.name().toLowerCase(Locale.ROOT))
        .register(meters)
        .increment(operations);
  }

  private void count(String name, String help, double more) {
    Counter.builder(name).description(help).register(meters).increment(more);
  }

  /** Registers gauges for this master's leadership, queue and copy of the registry. */
  public void watch(LeaderElector elector) {
    gauge(
        "master.elected",
        "1 while this master leads.",
        () -> Optional.of(elector.registrar().isPresent() ? 1 : 0));
    Function<ToDoubleFunction<RegistryCopy>, Supplier<Optional<Double>>> copy =
        value -> () -> elector.lastCopy().map(value::applyAsDouble);
    gauge(
        "registrar.copy_age_ms",
        "The age of the copy that a standby serves; 0 on a leader.",
        copy.apply(last -> last.age().toMillis()));
    gauge("registrar.records", "Records.", copy.apply(last -> last.registry().size()));
    gauge("registrar.version", "The last commit.", copy.apply(last -> last.registry().version()));
    gauge("registrar.epoch", "Its leader's epoch.", copy.apply(last -> last.registry().epoch()));
    gauge(
        "registrar.queued_operations",
        "Operations that wait for a commit.",
        () -> elector.registrar().map(Registrar::queued));
  }

  /**
   * Registers the storage's gauges as {@code registrar.storage.NAME}, and when the first of its
   * certificates expires.
   */
  public void watch(Storage storage) {
    for (String name : storage.gauges().keySet()) {
      gauge(
          "registrar.storage." + name,
          "A metric of the storage engine; see the storage's documentation.",
          () -> Optional.ofNullable(storage.gauges().get(name)));
    }
    gauge(
        "registrar.storage.certificate.expiry.timestamp.seconds",
        "Expiry time of the storage's certificate.",
        () ->
            storage.certificates().values().stream()
                .map(Instant::getEpochSecond)
                .min(Long::compare));
  }

  /**
   * Registers gauges for agent re-registration after a failover.
   *
   * @param status of the {@code AgentFailover} of the present term, if this master leads
   */
  public void watchFailover(Supplier<Optional<FailoverStatus>> status) {
    gauge(
        "failover.recovered",
        "Agents that the recovery found registered.",
        () -> status.get().map(FailoverStatus::recovered));
    gauge(
        "failover.reregistered",
        "Recovered agents that have re-registered.",
        () -> status.get().map(FailoverStatus::returned));
    gauge(
        "failover.missing",
        "Recovered agents that have neither re-registered nor been marked unreachable.",
        () -> status.get().map(FailoverStatus::missing));
    gauge(
        "failover.unreachable",
        "Recovered agents that were marked unreachable.",
        () -> status.get().map(FailoverStatus::unreachable));
  }

  private void gauge(
      String name, String help, Supplier<? extends Optional<? extends Number>> value) {
    Gauge.builder(name, () -> value.get().map(Number::doubleValue).orElse(Double.NaN))
        .description(help)
        .register(meters);
  }
}
