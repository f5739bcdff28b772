package io.registrar.tck.network;

import io.registrar.spi.Candidate;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.history.BatchKind;
import io.registrar.tck.history.Finding;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.history.ObservedSession;
import io.registrar.tck.history.PatientOpen;
import io.registrar.tck.history.TroubleReports;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The network and the two storages of one trial: the far one makes the call through the proxy, and
 * the near one reaches the engine directly. Each is opened when it is first needed. Thread-safe.
 */
final class Stage implements AutoCloseable {
  final ObservedRegistry registry = new ObservedRegistry();
  final FaultProxy proxy;

  private final ProxiedEngine engine;
  private final StorageTarget target;

  /** A second proxy in front of the main one, used in set-up to make a commit's outcome unknown. */
  private final @Nullable FaultProxy doubtProxy;

  private volatile @Nullable CutOffLeader cutOffLeader;
  private final Deque<Storage> opened = new ConcurrentLinkedDeque<>();
  private final AtomicReference<@Nullable Storage> near = new AtomicReference<>();
  private final AtomicReference<@Nullable Storage> far = new AtomicReference<>();

  /**
   * Starts the proxies.
   *
   * @param decisive the request at which the commit that is left in doubt takes effect
   */
  Stage(ProxiedEngine engine, StorageTarget target, Combination it, int decisive)
      throws IOException {
    this.engine = engine;
    this.target = target;
    proxy =
        new FaultProxy(
            engine.address(), new FaultInjector(it.exchange(), it.fault()), engine.errors());
    Fate fault = it.state().holdsARequest() ? Fate.LATE_IN_AN_OUTAGE : Fate.REPLY_LOST_IN_AN_OUTAGE;
    FaultInjector doubt = FaultInjector.atRequest(decisive, fault);
    doubtProxy =
        it.state().followsAnUnknownOutcome()
            ? new FaultProxy(proxy.address(), doubt, engine.errors())
            : null;
  }

  /** Starts only the main proxy, with a fault that belongs to no combination. */
  Stage(ProxiedEngine engine, StorageTarget target, FaultInjector injector) throws IOException {
    this.engine = engine;
    this.target = target;
    proxy = new FaultProxy(engine.address(), injector, engine.errors());
    doubtProxy = null;
  }

  Storage near() {
    return once(near, target);
  }

  Storage far() {
    return once(far, detoured());
  }

  /** One try to open the far storage, which may be unavailable. */
  void openFar(Duration timeout) {
    StorageTarget way = detoured();
    StorageProvider provider = way.newProvider();
    StorageSettings settings =
        StorageSettings.read(provider, way.registry(), way.workDirectory(), way.options());
    try {
      far.set(registry.timed("open", timeout, () -> kept(provider.open(settings, timeout))));
    } catch (UnavailableException allowed) {
      return;
    } catch (StorageException e) {
      throw mayNotFail(e);
    }
  }

  /** Has the far storage win the election; closing the storage ends its lease. */
  void electFar() {
    Candidate candidate = new Candidate("far", "http://127.0.0.1:1");
    Duration time = TrialScript.LONG_TIMEOUT;
    ObservedRegistry.patiently(
        "8.2",
        "a campaign while nobody leads",
        time,
        () -> {
          try {
            return far().election().campaign(candidate, time);
          } catch (StorageException e) {
            registry.mustBeAllowed("campaign", far(), e);
            return Optional.empty();
          }
        });
  }

  /** Opens a third storage, reads it and closes it, as a tool or another master does. */
  void visit() {
    Storage visitor = once(new AtomicReference<>(), target);
    registry.read(visitor, TrialScript.LONG_TIMEOUT);
    registry.close(visitor);
  }

  /** Injects an outage into a commit of the far storage; returns whether that ended the session. */
  boolean leaveInDoubt(ObservedSession session, BatchKind size) {
    boolean injected = false;
    if (doubtProxy != null) {
      doubtProxy.injector.resumed.complete(true);
      doubtProxy.injector.arm();
      session.commit(size, TrialScript.SHORT_TIMEOUT.multipliedBy(size == BatchKind.SMALL ? 1 : 2));
      injected = doubtProxy.injector.disarm();
      doubtProxy.heal();
    }
    // A commit that merely ran out of time is not in the state that was asked for.
    return injected && session.hasEnded();
  }

  /** Opens the third storage, which is closed with the others. */
  CutOffLeader openCutOffLeader() throws IOException {
    try {
      CutOffLeader leader = CutOffLeader.open(engine, target);
      cutOffLeader = leader;
      return leader;
    } catch (StorageException e) {
      throw mayNotFail(e);
    }
  }

  /** Asks the far storage about its trouble, if it is open. */
  void askFarForTrouble() {
    Storage storage = far.get();
    if (storage != null && !registry.isClosed(storage)) {
      TroubleReports.ask(storage, "during a network fault");
    }
  }

  /** Lets the held requests arrive. */
  void land() {
    for (FaultProxy each : new FaultProxy[] {proxy, doubtProxy}) {
      if (each != null && each.injector.injected.isDone()) {
        FaultyLink.land(each.injector);
      }
    }
  }

  void forget() throws Exception {
    engine.forgetting().orElseThrow().forget(target);
  }

  @Override
  public void close() throws IOException {
    try (proxy;
        FaultProxy first = doubtProxy) {
      proxy.releaseAll();
      if (first != null) {
        first.releaseAll();
      }
      opened.forEach(Storage::close);
      CutOffLeader third = cutOffLeader;
      if (third != null) {
        third.close();
      }
    }
  }

  private StorageTarget detoured() {
    return engine.detour().through(target, (doubtProxy == null ? proxy : doubtProxy).address());
  }

  private Storage once(AtomicReference<@Nullable Storage> slot, StorageTarget way) {
    synchronized (slot) {
      try {
        Storage known = slot.get();
        Storage storage = known == null ? kept(PatientOpen.of(way)) : known;
        slot.set(storage);
        return storage;
      } catch (StorageException e) {
        throw mayNotFail(e);
      }
    }
  }

  private Storage kept(Storage storage) {
    opened.push(storage);
    return storage;
  }

  private static Finding mayNotFail(StorageException e) {
    Finding finding = new Finding("7.3", "open may not fail with " + e);
    finding.initCause(e);
    return finding;
  }
}
