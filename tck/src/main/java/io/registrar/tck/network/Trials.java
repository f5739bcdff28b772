package io.registrar.tck.network;

import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Gives each trial its registry, and keeps the first failure that load cannot explain. */
final class Trials {
  private final ProxiedEngine engine;
  private final long seed;
  private final ExecutorService threads;
  private final AtomicInteger registries = new AtomicInteger();
  private final AtomicReference<@Nullable AssertionError> failure = new AtomicReference<>();
  private int exchangesOfACommit;

  /** How many exchanges of a small commit follow the one at which it takes effect. */
  private volatile int afterTheEffect;

  Trials(ProxiedEngine engine, long seed, ExecutorService threads) {
    this.engine = engine;
    this.seed = seed;
    this.threads = threads;
  }

  Passed attempt(Combination it) {
    MachineLoad load = MachineLoad.watch();
    Passed passed = it.state().followsAnUnknownOutcome() ? afterADoubt(it) : attempt(it, 0);

    return passed.result() != Result.UNPREPARED || load.starvation().isEmpty()
        ? passed
        : new Passed(Result.STARVED, passed.exchanges());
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

  /**
   * Searches for the exchange at which an outage leaves a commit in doubt, from the last one back.
   */
  private Passed afterADoubt(Combination it) {
    int count = exchangesOfACommit();
    int first = afterTheEffect;
    Passed passed = new Passed(Result.UNPREPARED, 0);
    for (int n = 0; n < count && passed.result() == Result.UNPREPARED; n++) {
      int after = (first + n) % count;
      passed = attempt(it, count - after);
      afterTheEffect = passed.result() == Result.UNPREPARED ? first : after;
    }
    return passed;
  }

  private synchronized int exchangesOfACommit() {
    if (exchangesOfACommit == 0) {
      exchangesOfACommit =
          attempt(Combination.withoutFault(SpiCall.COMMIT, StartState.USUAL)).exchanges();
    }
    return exchangesOfACommit;
  }

  private Passed attempt(Combination it, int decisive) {
    MachineLoad load = MachineLoad.watch();
    try (Stage stage = new Stage(engine, registryFor(it), it, decisive)) {
      return new FaultTrial(it, stage, threads).play();
    } catch (Exception | AssertionError e) {
      Optional<String> excuse = load.excuse(e);
      if (excuse.isPresent()) {
        LoggerFactory.getLogger(Trials.class)
            .warn(
                "A trial does not count, because {}: {}",
                excuse.get(),
                it.failed(e, seed).getMessage());
        return new Passed(Result.EXCUSED, 0);
      }
      failure.compareAndSet(null, it.failed(e, seed));
      return new Passed(Result.MISSED, 0);
    }
  }

  private StorageTarget registryFor(Combination it) {
    if (it.state() == StartState.NEVER_OPENED) {
      // A first open may also create what all registries of a database share.
      return engine.untouched().get();
    }
    String name = engine.target().registry().text();
    // The end of a name is what tells it from its neighbours.
    String stem = name.substring(Math.max(0, name.length() - 54));
    return engine.target().named(stem + "-" + registries.incrementAndGet());
  }
}
