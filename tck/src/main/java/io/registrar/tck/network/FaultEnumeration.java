package io.registrar.tck.network;

import io.registrar.internal.Daemons;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/**
 * [Internal] Tries the product of the five lists on a storage: its {@link Minimum} in any case, and
 * then more while the time lasts. Runs once.
 */
public final class FaultEnumeration {
  /** How often what is missing of the minimum is tried. */
  private static final int ROUNDS = 8;

  private final ProxiedEngine engine;
  private final long seed;
  private final Optional<Duration> time;
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("tck-trial"));
  private final Set<Combination> injected = ConcurrentHashMap.newKeySet();
  private final Trials trials;
  private final Lanes lanes;

  /**
   * Prepares a run.
   *
   * @param time after which no trial beyond the minimum begins; empty for the whole product
   */
  public FaultEnumeration(ProxiedEngine engine, long seed, Optional<Duration> time) {
    this.engine = engine;
    this.seed = seed;
    this.time = time;
    trials = new Trials(engine, seed, threads);
    lanes = new Lanes(threads, trials);
  }

  /**
   * Runs it, and says for the report how much was tried.
   *
   * @throws AssertionError with the first combination that broke a rule
   * @throws MachineTooBusy if the minimum was not reached
   */
  public String run(Set<SpiCall> calls, Set<Fate> faults) throws Exception {
    try {
      List<Combination> product = product(calls, faults);
      Optional<Deadline> end = time.map(Deadline::after);
      Minimum minimum = new Minimum(product, new Random(seed));
      reach(minimum);
      int least = injected.size();
      BooleanSupplier lasts = () -> !end.map(Deadline::hasPassed).orElse(false);
      if (lasts.getAsBoolean()) {
        lanes.run(CoveringOrder.of(product, new Random(seed)), lasts, it -> tryBeyond(minimum, it));
        reach(minimum);
      }
      if (injected.isEmpty() && !calls.stream().allMatch(SpiCall::mayBeLocal)) {
        throw new AssertionError(
            "no call went through the proxy; the detour of withConnection must lead to its address");
      }
      return String.format(
          Locale.ROOT,
          "%,d of %,d combinations (at least %,d)",
          injected.size(),
          product.size(),
          least);
    } finally {
      threads.shutdownNow();
    }
  }

  private List<Combination> product(Set<SpiCall> calls, Set<Fate> faults) throws Exception {
    Survey survey = new Survey(trials, faults, seed, time.isEmpty() ? Survey.ALL : Survey.SAMPLE);
    List<Callable<List<Combination>>> parts = new ArrayList<>();
    for (SpiCall call : calls) {
      survey.counted(call).forEach(state -> parts.add(() -> survey.combinations(call, state)));
    }
    return lanes.together(parts).stream().flatMap(List::stream).filter(engine::allows).toList();
  }

  private void reach(Minimum minimum) throws Exception {
    List<Combination> missing = minimum.missing();
    for (int round = 0; round < ROUNDS && !missing.isEmpty(); round++) {
      lanes.run(missing, () -> true, it -> minimum.note(it, attempt(it)));
      missing = minimum.missing();
    }
    if (!missing.isEmpty()) {
      throw new MachineTooBusy(
          String.format(
              Locale.ROOT,
              "%,d trials reached their exchange, and %,d of the minimum did not in %d rounds, such as %s; repeat the test",
              injected.size(),
              missing.size(),
              ROUNDS,
              missing.get(0)));
    }
  }

  private void tryBeyond(Minimum minimum, Combination it) {
    for (int attempt = 0; attempt < 2 && !injected.contains(it); attempt++) {
      minimum.note(it, attempt(it));
    }
  }

  private Passed attempt(Combination it) {
    Passed passed = trials.attempt(it);
    if (passed.result() == Result.INJECTED) {
      injected.add(it);
    }
    return passed;
  }
}
