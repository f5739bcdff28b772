package io.registrar.tck.network;

import io.registrar.spi.DamagedException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.history.Finding;
import io.registrar.tck.history.ObservedRegistry;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Runs one combination on a fresh registry. The proxy pauses the call at the chosen exchange while
 * the interference runs, and applies the fault. It then restores the network and delivers any held
 * request, and the script verifies the outcome.
 */
final class FaultTrial {
  /** For how long a waiting feed gets no commit. */
  private static final Duration QUIET = TrialScript.SHORT_TIMEOUT.dividedBy(8);

  /** For how long a fault is kept up so that the storage can be asked about it. */
  private static final Duration ANSWER_FROM_MEMORY = TrialScript.SHORT_TIMEOUT.dividedBy(20);

  /** The result of a trial. {@link Trials} records rule violations separately. */
  enum Result {
    /** The fault was injected as planned, and all checks passed. */
    INJECTED,
    /**
     * The fault was not injected, and load was not the cause. Usually the call ended before the
     * chosen exchange.
     */
    MISSED,
    /** The storage did not reach the start state, so the call was not made. */
    UNPREPARED,
    /**
     * No check failed, but the trial did not run as planned on an overloaded machine. Another
     * combination may cover its goals.
     */
    STARVED,
    /**
     * A check failed, possibly because the machine was overloaded. This same combination must be
     * retried.
     */
    EXCUSED
  }

  /**
   * A result, and how many exchanges the call made.
   *
   * @param why the reason to report if the trial was inconclusive
   * @param lacking the fault if it happened only in part, and the interference if it ended too late
   */
  record Passed(Result result, int exchanges, String why, Set<Object> lacking) {
    Passed(Result result, int exchanges, String why) {
      this(result, exchanges, why, Set.of());
    }

    Passed(Result result, int exchanges) {
      this(result, exchanges, "it did not reach its exchange");
    }
  }

  private final Combination combination;
  private final Stage stage;
  private final FaultProxy proxy;
  private final FaultInjector injector;
  private final ExecutorService threads;
  private final TrialScript script;
  private final Optional<SharedRestart> restart;

  FaultTrial(
      Combination combination,
      Stage stage,
      ExecutorService threads,
      Optional<SharedRestart> restart) {
    this.restart = restart;
    this.combination = combination;
    this.stage = stage;
    this.proxy = stage.proxy;
    this.injector = proxy.injector;
    this.threads = threads;
    this.script =
        combination.call().isOfAnElection()
            ? new ElectionScript(stage, combination)
            : new RecordScript(stage, combination);
  }

  Passed play() throws Exception {
    try {
      return playThrough();
    } catch (Finding found) {
      throw found.getCause() instanceof DamagedException ? causeOfDamage(found) : found;
    }
  }

  /**
   * Looks for an earlier wrong answer that explains the reported damage, and returns that if found.
   */
  private Finding causeOfDamage(Finding damage) {
    try {
      stage.registry.mustBeExplained(stage.near(), TrialScript.LONG_TIMEOUT);
      return damage;
    } catch (Finding earlier) {
      if (earlier.getCause() != null) { // the registry cannot be read either
        damage.addSuppressed(earlier);
        return damage;
      }
      earlier.addSuppressed(damage);
      return earlier;
    }
  }

  private Passed playThrough() throws Exception {
    if (!script.prepare()) {
      // The start state did not come about, as when a commit that was to be left in doubt got a
      // definite answer. That answer may have been untrue, so the registry is still verified.
      stage.land();
      start(script::verify).mustEnd("a call after the fault");
      return new Passed(Result.UNPREPARED, 0);
    }
    MachineLoad load = MachineLoad.watch();
    Deadline early = Deadline.after(script.timeout().dividedBy(2));
    Part call = restart.isPresent() ? beginAroundARestart(restart.get()) : beginTheCall();
    // If the call ended this early, a timeout cannot be why it missed its exchange.
    boolean endedEarly = !early.hasPassed();
    boolean follows = combination.interference().followsTheCall();
    Part other = injector.injected.isDone() && !follows ? start(script::interfere) : Part.NONE;
    // The call stays paused until the interference has ended, unless an outage has ended the pause.
    boolean outage = combination.fault().aftermath == Fate.Aftermath.OUTAGE;
    boolean inOrder = outage || other.endsWithin(script.longestPause());
    // A call that has given up meanwhile has not seen what the engine forgot.
    boolean unseen = combination.interference().forgets() && (outage || call.end().isDone());
    injector.resumed.complete(true);
    if (!combination.exchange().equals(Exchange.BETWEEN)) {
      // A call that waits for the network beyond this is late, and its own timing says so.
      call.endsWithin(
          script.timeout().plus(ObservedRegistry.MARGIN).plus(TrialScript.SHORT_TIMEOUT));
    }
    other.endsWithin(outage ? script.longestPause() : Duration.ZERO);
    // A storage may ask its engine, and then answers only once the network is back.
    Part asked = start(stage::askFarForTrouble);
    asked.endsWithin(ANSWER_FROM_MEMORY);
    proxy.heal();
    if (!call.endsWithin(Duration.ZERO)) {
      injector.released.complete(true);
    }
    call.mustEnd("the call");
    int exchanges = injector.count();
    boolean injected = injector.disarm() || combination.state() == StartState.RESTARTED;
    if (injected && follows) {
      other = start(script::interfere);
      // It may wait for a lock that the held request's connection has.
      inOrder =
          other.endsWithin(
              TrialScript.SHORT_TIMEOUT.multipliedBy(combination.call().isOfAnElection() ? 14 : 3));
    }
    stage.land();
    other.mustEnd("what happened meanwhile");
    asked.mustEnd("a question about the storage's trouble");
    // These wait for the call by design: a close, a losing campaign, an open that needs a lock.
    boolean waits =
        combination.interference() == Interference.CLOSED
            || combination.call().isOfAnElection()
            || combination.state() == StartState.NEVER_OPENED;
    boolean counted =
        combination.exchange().equals(Exchange.NONE)
            && (exchanges > 0 || combination.call().mayBeLocal());
    boolean cut = combination.state() == StartState.CONNECTIONS_CUT;
    boolean asPlanned = injected ? inOrder || waits : endedEarly || counted || cut;
    boolean starved = !asPlanned && load.starvation().isPresent();
    start(script::verify).mustEnd("a call after the fault");
    Result result = injected && proxy.sentErrorIfRequired() ? Result.INJECTED : Result.MISSED;
    if (result == Result.INJECTED && !starved) {
      Set<Object> lacking = new HashSet<>();
      if (injector.lacksItsSecondPart()) {
        lacking.add(combination.fault());
      }
      if (!asPlanned || unseen) {
        lacking.add(combination.interference());
      }
      return new Passed(result, exchanges, "it happened only in part", lacking);
    }
    return starved && injected
        ? new Passed(Result.STARVED, exchanges, "what was to happen meanwhile did not end in time")
        : new Passed(starved ? Result.STARVED : result, exchanges);
  }

  private Part beginAroundARestart(SharedRestart shared) throws Exception {
    shared.awaitAllPrepared();
    if (combination.state() == StartState.RESTARTED) {
      shared.awaitRestart();
      return beginTheCall();
    }
    Part call = beginTheCall();
    shared.awaitRestart();
    return call;
  }

  /** Starts the call, and returns when it is paused at the injection point or has ended. */
  private Part beginTheCall() throws Exception {
    boolean cut = combination.state() == StartState.CONNECTIONS_CUT;
    boolean silent = combination.fault() == Fate.HOST_SILENT;
    if (silent) {
      proxy.silenceTheHost();
    } else if (cut) {
      proxy.cutAll();
    }
    injector.arm();
    Part call =
        start(
            () -> {
              script.call();
              // Call again: the first call may only have noticed the broken connection.
              if ((cut || silent) && injector.count() == 0) {
                script.call();
              }
            });
    Part stands = new Part(CompletableFuture.anyOf(call.end(), injector.injected));
    if (combination.state() == StartState.WAITING) {
      if (!stands.endsWithin(QUIET) && combination.exchange().equals(Exchange.BETWEEN)) {
        proxy.injectBetweenExchanges();
      }
      start(script::endTheWait).mustEnd("a commit beside a waiting feed");
    }
    stands.mustEnd("the call");
    return call;
  }

  private Part start(Part.Body body) {
    return Part.start(threads, body);
  }
}
