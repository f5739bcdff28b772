package io.registrar.example.master.metric;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.registrar.Registrar;
import io.registrar.example.master.Leader;
import io.registrar.example.master.ProgramInfo;
import io.registrar.example.master.Standby;
import io.registrar.example.master.StorageInfo;
import io.registrar.example.master.access.AccessRules;
import io.registrar.example.master.access.TlsFiles;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.record.AgentState;
import io.registrar.snapshot.BackupOptions;
import io.registrar.snapshot.LastBackup;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Prometheus-only gauges that follow its conventions: seconds, bytes, timestamps and labels.
 * Unknown values are NaN. Thread-safe.
 */
@Singleton
public final class BaseUnitGauges implements MeterBinder {
  private final Leader leader;
  private final AgentCensus census;
  private final Optional<TlsFiles> tls;
  private final File directory;
  private final Optional<BackupOptions> backups;
  private final StorageInfo storage;
  private final Instant started = Instant.now();

  @Inject
  BaseUnitGauges(
      Leader leader,
      AgentCensus census,
      AccessRules rules,
      MasterFlags flags,
      StorageInfo storage) {
    this.leader = leader;
    this.census = census;
    this.tls = rules.tls();
    this.directory = flags.workDirectory().path().toFile();
    this.backups = flags.retention().backups();
    this.storage = storage;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    program(registry);
    for (AgentState state : AgentState.values()) {
      agents(registry, state.name(), counts -> counts.in(state));
    }
    agents(registry, "DEACTIVATED", AgentCounts::deactivated);
    agents(registry, "DRAINING", AgentCounts::draining);
    gauge(
        registry,
        "registrar.copy.age",
        "seconds",
        "Age of a standby's copy of the records; 0 on the leader.",
        () ->
            leader.registrar().isPresent()
                ? Optional.of(0.0)
                : leader.standby().flatMap(Standby::copied).map(copy -> seconds(copy.age())));
    gauge(
        registry,
        "registrar.last.backup.timestamp",
        "seconds",
        "Time of the last scheduled backup; NaN if there is none.",
        () ->
            leader
                .registrar()
                .map(Registrar::registry)
                .flatMap(LastBackup::of)
                .map(backup -> (double) backup.at().getEpochSecond()));
    gauge(
        registry,
        "registrar.backup.interval",
        "seconds",
        "The interval between scheduled backups; NaN if they are off.",
        () -> backups.map(options -> seconds(options.interval())));
    gauge(
        registry,
        "registrar.disk.free",
        "bytes",
        "Usable space on the work directory's file system.",
        () -> Optional.of((double) directory.getUsableSpace()));
    gauge(
        registry,
        "registrar.disk.size",
        "bytes",
        "The size of the file system where the work directory is.",
        () -> Optional.of((double) directory.getTotalSpace()));
    gauge(
        registry,
        "registrar.storage.certificate.expiry.timestamp",
        "seconds",
        "Expiry time of the storage's certificate, such as --log_tls_cert; NaN without one.",
        () ->
            storage
                .storage()
                .flatMap(open -> open.certificates().values().stream().min(Instant::compareTo))
                .map(until -> (double) until.getEpochSecond()));
    gauge(
        registry,
        "master.start.timestamp",
        "seconds",
        "When this master started.",
        () -> Optional.of((double) started.getEpochSecond()));
    tls.ifPresent(
        files ->
            gauge(
                registry,
                "http.certificate.expiry.timestamp",
                "seconds",
                "Expiry time of the HTTPS certificate.",
                () -> Optional.of((double) files.current().until().getEpochSecond())));
  }

  private void program(MeterRegistry registry) {
    MultiGauge program =
        MultiGauge.builder("registrar.program")
            .description("Always 1; the labels give the program's version and its storage.")
            .tag("version", ProgramInfo.version())
            .register(registry);
    Runnable label =
        () -> {
          Tags tags = Tags.of("storage", storage.location().provider().name());
          program.register(List.of(MultiGauge.Row.of(tags, 1)));
        };
    label.run();
    storage.onMove(label);
  }

  private void agents(MeterRegistry registry, String state, ToIntFunction<AgentCounts> count) {
    Gauge.builder(
            "registrar.agents.by.state",
            () ->
                leader
                    .registrar()
                    .map(leading -> (double) count.applyAsInt(census.of(leading.registry())))
                    .orElse(Double.NaN))
        .description(
            "Agents by state; deactivated and draining agents are also counted in their base state.")
        .tag("state", state.toLowerCase(Locale.ROOT))
        .register(registry);
  }

  private static void gauge(
      MeterRegistry registry,
      String name,
      String unit,
      String help,
      Supplier<Optional<Double>> value) {
    Gauge.builder(name, () -> value.get().orElse(Double.NaN))
        .baseUnit(unit)
        .description(help)
        .register(registry);
  }

  private static double seconds(Duration age) {
    return age.toMillis() / 1e3;
  }
}
