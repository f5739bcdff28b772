package io.registrar.leader.internal.loop;

import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.internal.StorageLocation;
import io.registrar.internal.calls.CallVerdict;
import io.registrar.internal.calls.CallWatcher;
import io.registrar.internal.calls.ForeignCalls;
import io.registrar.internal.follow.LocalCopy;
import io.registrar.internal.standing.Standing;
import io.registrar.internal.standing.StandingCell;
import io.registrar.leader.LeaderHealth;
import io.registrar.leader.StorageSource;
import io.registrar.leader.internal.ElectorView;
import io.registrar.leader.internal.PendingRepair;
import io.registrar.leader.internal.Placement;
import io.registrar.leader.internal.Terms;
import io.registrar.leader.internal.crash.CrashAddress;
import io.registrar.leader.internal.crash.CrashDetection;
import io.registrar.leader.internal.state.ElectorSettings;
import io.registrar.leader.internal.state.HealthMonitor;
import io.registrar.leader.internal.state.Observers;
import io.registrar.leader.internal.storage.Candidates;
import io.registrar.leader.internal.storage.CurrentStorage;
import io.registrar.leader.internal.storage.OpenStorage;
import io.registrar.leader.internal.term.LateRuns;
import io.registrar.spi.Storage;
import io.registrar.watch.Watch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Assembles the parts that an elector's threads share, and shows them to our other modules. The
 * parts themselves never see this class. Thread-safe.
 */
public final class ElectorState implements ElectorView {
  final StandingCell standingCell;
  final ForeignCalls calls;
  final Observers observers;
  final LateRuns lateRuns;
  public final CurrentStorage storage;
  public final Candidates candidates;
  final HealthMonitor monitor;
  private final boolean neverLeads;
  private final Terms terms = new Terms();
  private final PendingRepair repair = new PendingRepair();
  private final CompletableFuture<Void> closing = new CompletableFuture<>();

  /** By type, the one instance that all callers of {@link #shared(Class, Supplier)} get. */
  private final Map<Class<?>, Object> shared = new ConcurrentHashMap<>();

  ElectorState(StorageSource source, ElectorSettings settings) {
    RegistrarOptions options = settings.registrar();
    neverLeads = settings.neverLeads();
    standingCell =
        new StandingCell(new Standing.Rules(settings.copyAge(), settings.awaitsRepair()));
    var limits = new CallVerdict.Limits(options.storeTimeout(), options.operationLimit());
    calls = new ForeignCalls(new CallWatcher(limits, this::stage));
    observers = new Observers(calls);
    lateRuns = new LateRuns(settings.lateRunLimit());
    var placement = new Placement(StorageLocation.of(source), options);
    storage = new CurrentStorage(placement, standingCell, calls, observers);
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
        () -> copy().last().map(it -> it.registry().records()),
        storage::election);
  }

  void close() {
    closing.complete(null);
    try (monitor) {
      storage.close();
    }
  }

  public LeaderHealth health() {
    return monitor.health();
  }

  public List<String> warnings() {
    return monitor.warnings();
  }

  public void warnOf(Supplier<Optional<String>> source) {
    monitor.addedWarnings.add(source);
  }

  public Watch outOfOrder(String why) {
    return monitor.declare(why);
  }

  public Watch observe(RegistrarObserver observer) {
    return observers.add(observer);
  }

  boolean isRemote() {
    return storage.open().filter(OpenStorage::isRemote).isPresent();
  }

  @Override
  public Standing standing() {
    return standingCell.get();
  }

  @Override
  public void showAs(String address) {
    candidates.showAs(address);
  }

  @Override
  public Runnable follow(Runnable listener) {
    return storage.follow(listener);
  }

  @Override
  public Placement placement() {
    return storage.placement();
  }

  @Override
  public Optional<Storage> lastStorage() {
    return storage.last();
  }

  @Override
  public boolean neverLeads() {
    return neverLeads;
  }

  @Override
  public LocalCopy copy() {
    return storage.copy;
  }

  @Override
  public PendingRepair repair() {
    return repair;
  }

  @Override
  public Terms terms() {
    return terms;
  }

  @Override
  public CompletableFuture<Void> closing() {
    return closing;
  }

  @Override
  public <T> T shared(Class<T> type, Supplier<T> first) {
    return type.cast(shared.computeIfAbsent(type, absent -> first.get()));
  }
}
