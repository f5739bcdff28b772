package io.registrar.example.master.metric;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.registrar.Registrar;
import io.registrar.UpgradeStatus;
import io.registrar.example.master.AgentReregistration;
import io.registrar.example.master.Leader;
import io.registrar.example.master.Standby;
import io.registrar.failover.FailoverStatus;
import io.registrar.record.Agent;
import io.registrar.snapshot.LastBackup;
import io.registrar.spi.Storage;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Gauges read on demand, shared by the Apache Mesos JSON snapshot and Prometheus. Leader-only
 * values are omitted until this master leads. Thread-safe.
 */
@Singleton
public final class MasterGauges implements MeterBinder {
  private final List<Reading> readings;
  private final List<MeterRegistry> bound = new CopyOnWriteArrayList<>();
  private final Set<String> storageGauges = new HashSet<>();
  private volatile Supplier<Map<String, Long>> engine = Map::of;

  @Inject
  MasterGauges(Leader leader, AgentReregistration agentReregistration) {
    Source<Registrar> registrar = new Source<>(leader::registrar);
    Source<FailoverStatus> failover = new Source<>(agentReregistration::status);
    this.readings =
        new CopyOnWriteArrayList<>(
            List.of(
                new Reading(
                    "master/elected",
                    "1 while this master leads.",
                    () -> Optional.of(leader.registrar().isPresent() ? 1L : 0L)),
                new Reading(
                    "registrar/copy_age_ms",
                    "Age of a standby's copy of the records; 0 on the leader.",
                    () -> copyAge(leader)),
                registrar.read(
                    "registrar/queued_operations",
                    "Operations that wait for a commit.",
                    now -> now.queued()),
                registrar.read(
                    "registrar/registry_size_bytes",
                    "The sum of the lengths of all values.",
                    now -> now.registry().sizeBytes()),
                registrar.read(
                    "registrar/records", "Records of all kinds.", now -> now.registry().size()),
                registrar.read(
                    "registrar/agents",
                    "Agents in any state.",
                    now -> now.registry().count(Agent.TYPE)),
                registrar.read(
                    "registrar/version", "The latest commit.", now -> now.registry().version()),
                registrar.read(
                    "registrar/feature_level",
                    "The registry's feature level.",
                    now -> now.upgradeStatus().level()),
                new Reading(
                    "registrar/newest_feature_level",
                    "The newest feature level that this master knows.",
                    () -> Optional.of((long) UpgradeStatus.newestLevel())),
                registrar.read(
                    "registrar/epoch", "The epoch of this leader.", now -> now.registry().epoch()),
                registrar.read(
                    "registrar/clocks",
                    "Clocks used to judge record age: 1 if no other machine's clock is known.",
                    now -> now.ages().ahead().isPresent() ? 2 : 1),
                registrar.read(
                    "registrar/clock_ahead_ms",
                    "How far the leader's clock is ahead of the reference clock; 0 without one.",
                    now -> now.ages().ahead().orElse(Duration.ZERO).toMillis()),
                registrar.read(
                    "registrar/last_backup_secs",
                    "When the last scheduled backup was made, in seconds since 1970; 0 if none was.",
                    MasterGauges::lastBackup),
                failover.read(
                    "failover/recovered",
                    "Agents that the recovery found registered.",
                    FailoverStatus::recovered),
                failover.read(
                    "failover/reregistered",
                    "Recovered agents that have re-registered.",
                    FailoverStatus::returned),
                failover.read(
                    "failover/missing",
                    "Recovered agents neither re-registered nor marked unreachable.",
                    FailoverStatus::missing),
                failover.read(
                    "failover/limited",
                    "Missing agents waiting for the removal rate limit.",
                    FailoverStatus::limited),
                failover.read(
                    "failover/unreachable",
                    "Recovered agents that were marked unreachable.",
                    FailoverStatus::unreachable),
                failover.read(
                    "failover/refused",
                    "Agent registrations refused as forbidden.",
                    status -> agentReregistration.refused()),
                failover.read(
                    "failover/pruned",
                    "Unreachable or gone agents that were pruned.",
                    status -> agentReregistration.pruned())));
  }

  /** Exports the storage's gauges as {@code registrar/storage/...}. Called after every open. */
  public synchronized void observe(Storage storage) {
    engine = storage::gauges;
    for (String name : new TreeSet<>(storage.gauges().keySet())) {
      if (storageGauges.add(name)) {
        Reading reading =
            new Reading(
                "registrar/storage/" + name,
                "A storage engine gauge; see the storage's documentation.",
                () -> Optional.ofNullable(engine.get().get(name)));
        readings.add(reading);
        bound.forEach(registry -> register(registry, reading));
      }
    }
  }

  /** Adds the known values by name. */
  public void writeTo(Map<String, Number> metrics) {
    readings.forEach(
        reading -> reading.value().get().ifPresent(value -> metrics.put(reading.name(), value)));
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    bound.add(registry);
    readings.forEach(reading -> register(registry, reading));
  }

  private static void register(MeterRegistry registry, Reading reading) {
    Gauge.builder(
            reading.name().replace('/', '.'),
            () -> reading.value().get().map(Long::doubleValue).orElse(Double.NaN))
        .description(reading.help())
        .register(registry);
  }

  private static long lastBackup(Registrar registrar) {
    return LastBackup.of(registrar.registry())
        .map(backup -> backup.at().getEpochSecond())
        .orElse(0L);
  }

  private static Optional<Long> copyAge(Leader leader) {
    return leader.registrar().isPresent()
        ? Optional.of(0L)
        : leader.standby().flatMap(Standby::copied).map(copy -> copy.age().toMillis());
  }

  private record Reading(String name, String help, Supplier<Optional<Long>> value) {}

  private record Source<S>(Supplier<Optional<S>> current) {
    Reading read(String name, String help, ToLongFunction<S> value) {
      return new Reading(name, help, () -> current.get().map(value::applyAsLong));
    }
  }
}
