package io.registrar.internal.tools.meter;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.registrar.Registrar;
import io.registrar.UpgradeStatus;
import io.registrar.internal.base.library.LibraryVersion;
import io.registrar.internal.elector.named.CallCounts;
import io.registrar.internal.elector.named.Calls;
import io.registrar.internal.elector.term.Terms;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.expiry.Overdue;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.RegistryCopy;
import io.registrar.record.Registry;
import io.registrar.snapshot.LastBackup;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The meters that are read from an elector: its role, records, storage, disk and backups. */
public final class ElectorMeters {
  private final LeaderElector elector;
  private final ElectorView view;
  private final MeterRegistry meters;
  private final Gauges gauges;

  public ElectorMeters(LeaderElector elector, MeterRegistry meters) {
    this.elector = elector;
    this.view = ElectorView.of(elector);
    this.meters = meters;
    this.gauges = new Gauges(meters);
  }

  /**
   * Registers them, and those of each storage that the elector opens.
   *
   * @param records the records whose count, version and epoch are reported
   * @return stops following the elector
   */
  public Runnable register(Supplier<Optional<Registry>> records) {
    gauges.add(
        "registrar.records", "Records of all kinds.", () -> records.get().map(Registry::size));
    gauges.add(
        "registrar.version", "The latest commit.", () -> records.get().map(Registry::version));
    gauges.add("registrar.epoch", "Its leader's epoch.", () -> records.get().map(Registry::epoch));
    role();
    terms();
    registrar();
    calls();
    overdue();
    backups();
    disk();
    MultiGauge program =
        MultiGauge.builder("registrar.program")
            .description("Always 1; the labels give Registrar's version and the storage.")
            .tag("version", LibraryVersion.TEXT)
            .register(meters);
    return view.follow(
        () -> {
          program.register(
              List.of(MultiGauge.Row.of(Tags.of("storage", view.placement().storageName()), 1)));
          gauges.addStorage(view::lastStorage);
        });
  }

  private void role() {
    gauges.add(
        "master.elected",
        "1 while this master leads.",
        () -> Optional.of(elector.registrar().isPresent() ? 1 : 0));
    gauges.add(
        "master.in_order",
        "1 while this master leads and answers, or could take over.",
        () -> Optional.of(elector.health().isInOrder() ? 1 : 0));
    gauges.add(
        "master.never_leads",
        "1 if this master is set never to lead, even when it is in order.",
        () -> Optional.of(view.neverLeads() ? 1 : 0));
    String help = "Age of a standby's copy of the records; 0 on the leader.";
    Supplier<Optional<Long>> age =
        () -> elector.lastCopy().map(RegistryCopy::age).map(Duration::toMillis);
    gauges.add("registrar.copy_age_ms", help, age::get);
    gauges.add("registrar.copy.age.seconds", help, () -> age.get().map(millis -> millis / 1e3));
    gauges.add(
        "registrar.newest_feature_level",
        "The newest feature level that this master knows.",
        () -> Optional.of(UpgradeStatus.newestLevel()));
  }

  private void terms() {
    Terms terms = view.terms();
    gauges.add(
        "master.start.timestamp.seconds",
        "When this master started.",
        () -> Optional.of(terms.started().getEpochSecond()));
    FunctionCounter.builder("master.lead.begun", terms, Terms::begun)
        .description("Times this master became leader.")
        .register(meters);
    for (LeaderEnd.Reason reason : LeaderEnd.Reason.values()) {
      FunctionCounter.builder("master.lead.ended", terms, all -> all.ended(reason))
          .description("Times this master stopped leading, by reason.")
          .tag("reason", reason.name().toLowerCase(Locale.ROOT))
          .register(meters);
    }
  }

  private void registrar() {
    leading("registrar.queued_operations", "Operations that wait for a commit.", Registrar::queued);
    leading(
        "registrar.registry_size_bytes",
        "The sum of the lengths of all values.",
        now -> now.registry().sizeBytes());
    leading(
        "registrar.feature_level",
        "The registry's feature level.",
        now -> now.upgradeStatus().level());
    leading(
        "registrar.clocks",
        "Clocks used to judge record age: 1 if no other machine's clock is known.",
        now -> now.ages().ahead().isPresent() ? 2 : 1);
    leading(
        "registrar.clock_ahead_ms",
        "How far the leader's clock is ahead of the second clock; 0 without one.",
        now -> now.ages().ahead().orElse(Duration.ZERO).toMillis());
  }

  private void calls() {
    Calls calls = view.calls();
    if (calls.server.operations().isEmpty()) {
      return;
    }
    for (CallCounts.End end : CallCounts.End.values()) {
      FunctionCounter.builder("registrar.calls", calls.counts, all -> all.ended(end))
          .description("Calls of named operations that this master has made, by outcome.")
          .tag("outcome", end.name().toLowerCase(Locale.ROOT))
          .register(meters);
    }
    FunctionCounter.builder("registrar.call.settles", calls.counts, CallCounts::settles)
        .description("Times a call lost its answer, and had to ask the leader what happened.")
        .register(meters);
    gauges.add(
        "registrar.waiting_calls",
        "Calls of named operations that wait on this master.",
        () -> Optional.of(calls.waiting()));
  }

  private void overdue() {
    for (Overdue.Why why : Overdue.Why.values()) {
      Tags reason = Tags.of("reason", why.name().toLowerCase(Locale.ROOT));
      gauges.add(
          "registrar.overdue.records",
          reason,
          "Records that are past their retention and still there, by reason.",
          () -> overdue(why).map(all -> all.mapToLong(Overdue::records).sum()));
      gauges.add(
          "registrar.overdue.seconds",
          reason,
          "By how much the oldest overdue record is past its retention, by reason.",
          () ->
              overdue(why)
                  .map(all -> all.mapToLong(it -> it.longest().toSeconds()).max().orElse(0)));
    }
  }

  private Optional<Stream<Overdue>> overdue(Overdue.Why why) {
    return elector
        .registrar()
        .map(now -> LeadingRegistrar.of(now).overdue().stream().filter(it -> it.why() == why));
  }

  private void backups() {
    leading(
        "registrar.last_backup_secs",
        "When the last scheduled backup was made, in seconds since 1970; 0 if none was.",
        now -> lastBackup(now).orElse(0L));
    gauges.add(
        "registrar.last.backup.timestamp.seconds",
        "Time of the last scheduled backup; NaN if there is none.",
        () -> elector.registrar().flatMap(ElectorMeters::lastBackup));
    gauges.add(
        "registrar.backup.interval.seconds",
        "The interval between scheduled backups; NaN if they are off.",
        () -> BackupInterval.of(elector).get().map(interval -> interval.toMillis() / 1e3));
  }

  private static Optional<Long> lastBackup(Registrar registrar) {
    return LastBackup.of(registrar.registry()).map(backup -> backup.at().getEpochSecond());
  }

  private void disk() {
    gauges.add(
        "registrar.disk.free.bytes",
        "Usable space on the work directory's file system.",
        () -> view.placement().workDirectory().map(path -> path.toFile().getUsableSpace()));
    gauges.add(
        "registrar.disk.size.bytes",
        "The size of the file system where the work directory is.",
        () -> view.placement().workDirectory().map(path -> path.toFile().getTotalSpace()));
  }

  private void leading(String name, String help, Function<Registrar, Number> value) {
    gauges.add(name, help, () -> elector.registrar().map(value));
  }
}
