package io.registrar.internal.elector.loop;

import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.candidacy.PendingRepair;
import io.registrar.internal.elector.crash.CrashAddress;
import io.registrar.internal.elector.crash.CrashDetection;
import io.registrar.internal.elector.health.HealthMonitor;
import io.registrar.internal.elector.health.Observers;
import io.registrar.internal.elector.settings.ElectorSettings;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.storage.Candidates;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.elector.storage.Placement;
import io.registrar.internal.elector.storage.StorageLocation;
import io.registrar.internal.elector.term.LateRuns;
import io.registrar.internal.elector.term.Terms;
import io.registrar.internal.registrar.calls.CallVerdict;
import io.registrar.internal.registrar.calls.CallWatcher;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.leader.StorageSource;
import java.util.concurrent.CompletableFuture;

/**
 * Assembles the parts that an elector's threads share, none of which sees this class. Thread-safe.
 */
final class ElectorState {
  final StandingCell standingCell;
  final ForeignCalls calls;
  final Observers observers;
  final LateRuns lateRuns;
  final CurrentStorage storage;
  final Candidates candidates;
  final HealthMonitor monitor;
  final boolean neverLeads;
  final Terms terms = new Terms();
  final PendingRepair repair = new PendingRepair();
  final CompletableFuture<Void> closing = new CompletableFuture<>();

  ElectorState(StorageSource source, ElectorSettings settings) {
    RegistrarOptions options = settings.registrar();
    neverLeads = settings.neverLeads();
    standingCell =
        new StandingCell(new Standing.Rules(settings.copyAge(), settings.awaitsRepair()));
    var limits = new CallVerdict.Limits(options.storeTimeout(), options.operationLimit());
    calls = new ForeignCalls(new CallWatcher(limits, this::stage));
    observers = new Observers(calls);
    lateRuns = new LateRuns(settings.lateRunLimit());
    var placement = new Placement(StorageLocation.of(source), settings.name(), options);
    storage = new CurrentStorage(placement, settings.application(), standingCell, calls, observers);
    candidates = new Candidates(storage, calls);
    monitor = new HealthMonitor(standingCell, storage, calls, lateRuns);
    observers.add(options.observer());
  }

  private CallVerdict.Stage stage() {
    return switch (standingCell.phase()) {
      case STANDING_BY, ENDED -> CallVerdict.Stage.STANDBY;
      case TAKING_OVER -> CallVerdict.Stage.TAKEOVER;
      case LEADING, STEPPING_DOWN -> CallVerdict.Stage.TERM;
    };
  }

  /** Starts this master's crash detection, which the caller closes. */
  CrashDetection detectCrashes(CrashAddress address) {
    return CrashDetection.start(
        address,
        candidates.self().id(),
        () -> storage.copy.last().map(it -> it.registry().records()),
        storage::election);
  }

  void close() {
    closing.complete(null);
    try (monitor) {
      storage.close();
    }
  }

  boolean isRemote() {
    return storage.open().filter(OpenStorage::isRemote).isPresent();
  }

  Standing standing() {
    return standingCell.get();
  }
}
