package io.registrar.tck.network;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.Finding;
import io.registrar.tck.network.TimedTrial.Outcome;
import io.registrar.tck.network.TimeoutTrial.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * [Internal] Checks that a timeout bounds each kind of call as a whole, also beside a call that
 * hangs. An instance runs once.
 */
public final class TimeoutTrials {
  /** Most of these trials have one storage, so they need the connections of eight other trials. */
  private static final int LANES = 20;

  private static final int TRIES = 4;

  /** The engine's disk can make a call late once, unseen by the probe of the machine's load. */
  private static final int LATE_TO_FAIL = 2;

  private final ProxiedEngine engine;
  private final long seed;
  private final int sample;
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("tck-trial"));
  private final Semaphore lanes = new Semaphore(LANES, true);
  private final AtomicInteger registries = new AtomicInteger();
  private final AtomicInteger faulted = new AtomicInteger();
  private final Set<String> decided = ConcurrentHashMap.newKeySet();
  private final Map<String, String> late = new ConcurrentHashMap<>();
  private final Queue<String> excused = new ConcurrentLinkedQueue<>();

  /**
   * Prepares a run.
   *
   * @param time empty to try every request of each call, and not only a sample
   */
  public TimeoutTrials(ProxiedEngine engine, long seed, Optional<Duration> time) {
    this.engine = engine;
    this.seed = seed;
    this.sample = time.isEmpty() ? Survey.ALL : 4;
  }

  /**
   * Tries the calls that this storage offers, and says for the report what was tried.
   *
   * @throws AssertionError with each kind of call that was late
   * @throws MachineTooBusy if load may explain all that was late
   */
  public String run(Storage storage) throws Exception {
    List<TimedCall> calls =
        Stream.of(TimedCall.values()).filter(it -> it.isOfferedBy(storage)).toList();
    mustBeInTime(
        "5.4",
        Stream.<Part.Body>concat(
            calls.stream().map(call -> () -> tryOut(call)),
            OverlapTrial.ALL.stream().map(trial -> () -> judge(trial))));
    if (calls.stream().noneMatch(it -> !it.waits() && decided.contains(it.toString()))) {
      throw HookFailed.idleDetour();
    }
    return faulted
        + " calls met their fault"
        + Undecided.suffix(
            Stream.concat(
                    calls.stream().map(TimedCall::toString),
                    OverlapTrial.ALL.stream().map(OverlapTrial::subject))
                .filter(it -> !decided.contains(it))
                .map(it -> it + ", which did not wait for the engine")
                .toList());
  }

  /** As {@link #run}, for the limit that rule 6.1 gives a close in place of a timeout. */
  public String runCloses(Storage storage) throws Exception {
    mustBeInTime(
        "6.1",
        Stream.of(SilentClose.values())
            .filter(it -> it.isOfferedBy(storage))
            .map(trial -> () -> judge(trial)));
    if (decided.isEmpty()) {
      throw HookFailed.idleDetour();
    }
    return Integer.toString(faulted.get());
  }

  private void mustBeInTime(String rule, Stream<Part.Body> trials) throws Exception {
    try {
      together(trials);
    } finally {
      threads.shutdownNow();
    }
    if (!late.isEmpty()) {
      throw new Finding(rule, String.join("\n    ", new TreeMap<>(late).values()));
    } else if (!excused.isEmpty()) {
      throw new MachineTooBusy(excused.peek() + "; repeat the test");
    }
  }

  private void tryOut(TimedCall call) throws Exception {
    together(trialsOf(call).stream().map(trial -> () -> judge(trial)));
  }

  private List<TimeoutTrial> trialsOf(TimedCall call) throws Exception {
    if (call.waits()) {
      return List.of(new TimeoutTrial(call, Delay.FALLS_SILENT, 0, 0));
    }
    int requests = judge(new TimeoutTrial(call, Delay.NONE, 0, 0));
    if (requests == 0) {
      return List.of();
    }
    List<TimeoutTrial> trials = new ArrayList<>();
    for (int silent : Exchange.sample(requests, sample, new Random(seed + call.ordinal()))) {
      trials.add(new TimeoutTrial(call, Delay.FIRST_REPLY, 0, silent));
    }
    // The first request after a lost reply may be a login, and the last is the repetition or the
    // search for the outcome.
    int withRecovery = judge(new TimeoutTrial(call, Delay.NONE, requests, 0));
    for (int silent = requests + 1; silent <= withRecovery; silent++) {
      if (silent == requests + 1 || silent == withRecovery || sample == Survey.ALL) {
        trials.add(new TimeoutTrial(call, Delay.FIRST_REPLY, requests, silent));
      }
    }
    trials.add(new TimeoutTrial(call, Delay.OUTAGE, 0, 0));
    if (requests > 2) {
      trials.add(new TimeoutTrial(call, Delay.EVERY_REPLY, 0, 0));
    }
    return trials;
  }

  private int judge(TimedTrial trial) throws Exception {
    lanes.acquire();
    try {
      return repeat(trial);
    } finally {
      lanes.release();
    }
  }

  /**
   * Repeats a trial until it has a verdict, and returns the requests of a call that was in time.
   */
  private int repeat(TimedTrial trial) throws Exception {
    int unexcused = 0;
    String why = "";
    for (int tried = 0; tried < TRIES && !late.containsKey(trial.subject()); tried++) {
      MachineLoad load = MachineLoad.watch();
      try {
        Outcome outcome =
            trial.play(engine, engine.registry(registries.incrementAndGet()), threads);
        Optional<String> starved = load.starvation();
        if (!outcome.inTime()) {
          why = starved.map(it -> it + ", which may explain that ").orElse("") + trial.lateness();
          if (starved.isEmpty() && ++unexcused == LATE_TO_FAIL) {
            late.putIfAbsent(trial.subject(), why);
          }
        } else if (outcome.faulted() || why.isEmpty() || tried == TRIES - 1) {
          // Background traffic can make a repetition miss the fault, so such a one is repeated too.
          count(trial, outcome);
          return outcome.requests();
        }
      } catch (StorageException | AssertionError e) {
        if (!TooLate.explains(e) || tried == TRIES - 1) {
          throw e;
        }
        why = e.toString();
      }
    }
    excused.add(why);
    return 0;
  }

  private void count(TimedTrial trial, Outcome outcome) {
    boolean onlyCountsRequests = trial instanceof TimeoutTrial one && one.delay() == Delay.NONE;
    if (outcome.faulted() && !onlyCountsRequests) {
      decided.add(trial.subject());
      faulted.incrementAndGet();
    }
  }

  /** Waits for all, also after a failure, so that nobody uses a registry when the test is over. */
  private void together(Stream<Part.Body> bodies) throws Exception {
    CompletableFuture<?>[] ends =
        bodies.map(body -> Part.start(threads, body).end()).toArray(CompletableFuture<?>[]::new);
    // Each trial bounds its own waits.
    new Part(CompletableFuture.allOf(ends)).endsWithin(Duration.ofDays(1));
  }
}
