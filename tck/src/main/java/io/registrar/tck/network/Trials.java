package io.registrar.tck.network;

import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.history.BatchKind;
import io.registrar.tck.history.Finding;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Gives each trial its registry, and keeps the first failure that load cannot explain. */
final class Trials {
  private static final int LATE_LEASE_TRIES = 3;

  private final ProxiedEngine engine;
  private final long seed;
  private final ExecutorService threads;
  private final AtomicInteger registries = new AtomicInteger();
  private final AtomicReference<@Nullable AssertionError> failure = new AtomicReference<>();
  private final Map<BatchKind, DoubtSearch> searches = new ConcurrentHashMap<>();
  private final Set<Boolean> proxyUsed = ConcurrentHashMap.newKeySet();
  private final Set<LateLeaseTrial> lateLeases = ConcurrentHashMap.newKeySet();
  private final LateTrials late = new LateTrials(this::timeWithoutFault);

  Trials(ProxiedEngine engine, long seed, ExecutorService threads) {
    this.engine = engine;
    this.seed = seed;
    this.threads = threads;
  }

  Passed attempt(Combination it) {
    return attempt(it, Optional.empty());
  }

  /** The restart is present if the combination has one. */
  Passed attempt(Combination it, Optional<SharedRestart> restart) {
    MachineLoad load = MachineLoad.watch();
    IntFunction<Passed> trial = decisive -> play(it, decisive, restart, stage -> {});
    Passed passed =
        it.state().followsAnUnknownOutcome()
            ? searchFor(it.state().sizeInDoubt()).run(trial)
            : trial.apply(0);

    return passed.result() != Result.UNPREPARED || load.starvation().isEmpty()
        ? passed
        : new Passed(Result.STARVED, passed.exchanges(), "its start state did not come about");
  }

  void attempt(LateLeaseTrial trial) {
    for (int tried = 0; tried < LATE_LEASE_TRIES && !haveFailed(); tried++) {
      MachineLoad load = MachineLoad.watch();
      try {
        if (trial.play(engine, nextRegistry())) {
          lateLeases.add(trial);
          return;
        } else if (load.starvation().isEmpty()) {
          return;
        }
      } catch (Exception | AssertionError e) {
        // The rule itself judges the load after the last try, so that no failure passes unseen.
        if (load.excuse(e).isEmpty() || tried == LATE_LEASE_TRIES - 1) {
          failure.compareAndSet(null, trial.failed(e));
        }
      }
    }
  }

  /** Whether the leader of this trial has got its late reply. */
  boolean cameAbout(LateLeaseTrial trial) {
    return lateLeases.contains(trial);
  }

  /** Whether trials have passed, and none of them connected to its proxy. */
  boolean bypassedTheProxy() {
    return proxyUsed.equals(Set.of(false));
  }

  boolean haveFailed() {
    return failure.get() != null;
  }

  void mustHavePassed() {
    AssertionError first = failure.get();
    if (first != null) {
      throw first;
    }
  }

  private DoubtSearch searchFor(BatchKind size) {
    return searches.computeIfAbsent(
        size, any -> new DoubtSearch(() -> requestsOf(SpiCall.commitOf(size))));
  }

  private int requestsOf(SpiCall commit) {
    AtomicInteger requests = new AtomicInteger();
    Combination it = Combination.withoutFault(commit, StartState.USUAL);
    play(it, 0, Optional.empty(), stage -> requests.set(stage.proxy.injector.requests()));
    return requests.get();
  }

  private Optional<Duration> timeWithoutFault(Combination it, String call) {
    AtomicReference<@Nullable Duration> took = new AtomicReference<>();
    play(
        it,
        0,
        Optional.empty(),
        stage -> {
          stage.registry.close(stage.far()); // the late call may have been this one
          stage.registry.longest(call).ifPresent(took::set);
        });
    return Optional.ofNullable(took.get());
  }

  private Passed play(
      Combination it, int decisive, Optional<SharedRestart> restart, Consumer<Stage> afterwards) {
    MachineLoad load = MachineLoad.watch();
    try (Stage stage = new Stage(engine, registryFor(it), it, decisive)) {
      Passed passed = new FaultTrial(it, stage, threads, restart).play();
      afterwards.accept(stage);
      proxyUsed.add(stage.proxy.wasUsed());
      if (passed.result() == Result.INJECTED) {
        late.passed(it);
      }
      return passed;
    } catch (Exception | AssertionError e) {
      Optional<String> excuse = load.excuse(e);
      Optional<Finding> hang = excuse.flatMap(any -> late.provenHang(it, e));
      if (excuse.isPresent() && hang.isEmpty()) {
        LoggerFactory.getLogger(Trials.class)
            .warn(
                "A trial does not count, because {}: {}",
                excuse.get(),
                it.failed(e, seed).getMessage());
        return new Passed(Result.EXCUSED, 0, excuse.get() + ", which may explain " + e);
      }
      failure.compareAndSet(null, it.failed(hang.isPresent() ? hang.get() : e, seed));
      return new Passed(Result.MISSED, 0);
    }
  }

  private StorageTarget registryFor(Combination it) {
    if (it.state() == StartState.NEVER_OPENED) {
      // A first open may also create what all registries of a database share.
      return engine.untouched().get();
    }
    return nextRegistry();
  }

  private StorageTarget nextRegistry() {
    return engine.registry(registries.incrementAndGet());
  }
}
