package io.registrar.tck.network;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.tck.Faults;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/**
 * [Internal] Runs fault combinations against a storage: first the required minimum of its {@link
 * TrialPlan}, then more while time remains. An instance runs once.
 */
public final class FaultEnumeration {
  private final ProxiedEngine engine;
  private final long seed;
  private final Optional<Duration> time;
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("tck-trial"));
  private final Optional<Faults.RestartableEngine> restartable;
  private final Trials trials;
  private final Lanes lanes;
  private final FaultCounts counts = new FaultCounts();

  /**
   * Prepares a run.
   *
   * @param time after which no trial beyond the minimum begins; empty for the whole product
   */
  public FaultEnumeration(ProxiedEngine engine, long seed, Optional<Duration> time) {
    this(engine, seed, time, Optional.empty());
  }

  /**
   * Prepares a run.
   *
   * @param restartable if present, the same engine; then every trial restarts it, and else none
   */
  public FaultEnumeration(
      ProxiedEngine engine,
      long seed,
      Optional<Duration> time,
      Optional<Faults.RestartableEngine> restartable) {
    this.restartable = restartable;
    this.engine = engine;
    this.seed = seed;
    this.time = time;
    trials = new Trials(engine, seed, threads);
    lanes = new Lanes(threads, trials);
  }

  /**
   * Runs it, and says for the report how much was tried. If {@code OPEN} is among the calls, each
   * trial opens or closes something, by its call or beside it.
   *
   * @throws AssertionError with the first combination that broke a rule
   * @throws MachineTooBusy if the minimum was not reached
   */
  public String run(Set<SpiCall> calls, Set<Fate> faults) throws Exception {
    try {
      List<Combination> product = product(calls, faults);
      if (trials.bypassedTheProxy()) {
        throw HookFailed.idleDetour();
      }
      counts.expect(product);
      Optional<Deadline> end = time.map(Deadline::after);
      TrialPlan plan = new TrialPlan(product, new Random(seed));
      List<LateLeaseTrial> late =
          calls.contains(SpiCall.RENEWAL) && restartable.isEmpty() ? LateLeaseTrial.ALL : List.of();
      reachMinimumBeside(late, plan);
      int least = plan.doneCount();
      BooleanSupplier lasts = () -> !end.map(Deadline::hasPassed).orElse(false);
      if (lasts.getAsBoolean()) {
        attempt(plan, plan.beyondMinimum(), lasts, 2);
        reachMinimum(plan);
      }
      if (plan.doneCount() == 0 && !calls.stream().allMatch(SpiCall::mayBeLocal)) {
        throw HookFailed.idleDetour();
      }
      List<String> undecided = new ArrayList<>(plan.undecided(calls));
      late.stream()
          .filter(it -> !trials.cameAbout(it))
          .forEach(it -> undecided.add(it.condition()));
      return String.format(
          Locale.ROOT,
          "%,d of %,d combinations (at least %,d)%s",
          plan.doneCount(),
          product.size(),
          least,
          Undecided.suffix(undecided));
    } finally {
      threads.shutdownNow();
    }
  }

  /** For the report: how often each fault has happened so far. */
  public String injected() {
    return counts.toString();
  }

  private List<Combination> product(Set<SpiCall> calls, Set<Fate> faults) throws Exception {
    boolean restarts = restartable.isPresent();
    Set<StartState> states =
        restarts
            ? EnumSet.of(StartState.USUAL, StartState.RESTARTED, StartState.WAITING)
            : EnumSet.complementOf(EnumSet.of(StartState.RESTARTED));
    Survey survey =
        new Survey(trials, states, faults, seed, time.isEmpty() ? Survey.ALL : Survey.SAMPLE);
    List<Callable<List<Combination>>> parts = new ArrayList<>();
    for (SpiCall call : calls) {
      survey.counted(call).forEach(state -> parts.add(() -> survey.combinations(call, state)));
    }
    return lanes.together(parts).stream()
        .flatMap(List::stream)
        .filter(it -> engine.allows(it) && it.restartsTheEngine() == restarts)
        .filter(it -> restarts || it.opensOrCloses() == calls.contains(SpiCall.OPEN))
        .toList();
  }

  private void reachMinimumBeside(List<LateLeaseTrial> late, TrialPlan plan) throws Exception {
    List<Future<?>> running = new ArrayList<>();
    late.forEach(trial -> running.add(lanes.start(() -> trials.attempt(trial))));
    try {
      reachMinimum(plan);
    } finally {
      for (Future<?> trial : running) {
        trial.get();
      }
    }
    trials.mustHavePassed();
  }

  private void reachMinimum(TrialPlan plan) throws Exception {
    plan.reachMinimum(missing -> attempt(plan, missing, () -> true, 1));
  }

  /** A trial that misses its exchange gets this many tries, unless each would take a restart. */
  private void attempt(TrialPlan plan, List<Combination> order, BooleanSupplier wanted, int tries)
      throws Exception {
    if (restartable.isPresent()) {
      lanes.runWithRestarts(
          restartable.get(),
          order,
          wanted,
          (it, restart) ->
              plan.record(it, counts.add(it, trials.attempt(it, Optional.of(restart)))));
      return;
    }
    lanes.run(
        order,
        wanted,
        it -> {
          boolean injected = false;
          for (int tried = 0; tried < tries && !injected; tried++) {
            Passed passed = counts.add(it, trials.attempt(it));
            plan.record(it, passed);
            injected = passed.result() == Result.INJECTED;
          }
        });
  }
}
