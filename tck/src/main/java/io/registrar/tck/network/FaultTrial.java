package io.registrar.tck.network;

import io.registrar.spi.Storage;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.history.ObservedRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs one combination on a fresh registry: the call stands at its exchange while the rest of the
 * world moves, the fate takes its course, the network heals, what was held lands, and the script
 * judges.
 */
final class FaultTrial {
  /** After this, a call that has not ended never will. */
  private static final Duration FOR_EVER = TrialScript.PATIENT.multipliedBy(4);

  /**
   * How a trial went that broke no rule.
   *
   * @param exchanges how many the call made
   * @param struck false if the call ended before the exchange, as it may on any run
   */
  record Passed(int exchanges, boolean struck) {}

  private final Combination combination;
  private final AmbushProxy proxy;
  private final Ambush ambush;
  private final ExecutorService threads;

  private FaultTrial(Combination combination, AmbushProxy proxy, ExecutorService threads) {
    this.combination = combination;
    this.proxy = proxy;
    this.ambush = proxy.ambush;
    this.threads = threads;
  }

  static Passed run(
      Combination combination,
      StorageTarget target,
      FaultEnumeration.Route route,
      ExecutorService threads)
      throws Exception {
    Ambush ambush = new Ambush(combination.exchange(), combination.fate());
    ObservedRegistry registry = new ObservedRegistry();
    try (AmbushProxy proxy = new AmbushProxy(route.engine(), ambush);
        Storage near = target.open();
        Storage far = route.detour().apply(target, proxy.address()).open()) {
      try {
        return new FaultTrial(combination, proxy, threads)
            .play(
                combination.call().isOfAnElection()
                    ? new ElectionScript(registry, combination, far, near, ambush)
                    : new RecordScript(registry, combination, far, near));
      } finally {
        proxy.giveWay();
      }
    }
  }

  private Passed play(TrialScript script) throws Exception {
    script.prepare();
    ambush.arm();
    CompletableFuture<Boolean> call = start(script::call);
    endsWithin(CompletableFuture.anyOf(call, ambush.struck), FOR_EVER);
    boolean follows = combination.meanwhile().followsTheCall();
    CompletableFuture<Boolean> other = CompletableFuture.completedFuture(true);
    if (ambush.struck.isDone() && !follows) {
      other = start(script::interfere);
    }
    // An outage begins at once; otherwise the client learns of its fault only afterwards.
    boolean outage = combination.fate().sequel == Fate.Sequel.OUTAGE;
    endsWithin(other, outage ? Duration.ZERO : script.standstill());
    ambush.resumed.complete(true);
    // A call that waits for the network beyond this is late, and its own timing says so.
    endsWithin(call, script.timeout().plus(ObservedRegistry.GRACE).plus(TrialScript.BRIEF));
    endsWithin(other, outage ? script.standstill() : Duration.ZERO);
    proxy.heal();
    if (!call.isDone()) {
      ambush.released.complete(true);
    }
    mustEnd(call, "the call");
    Passed passed = new Passed(ambush.count(), ambush.disarm());
    if (passed.struck() && follows) {
      other = start(script::interfere);
      // It may wait for a lock that the held request's connection has.
      endsWithin(
          other, TrialScript.BRIEF.multipliedBy(combination.call().isOfAnElection() ? 14 : 3));
    }
    if (passed.struck()) {
      AmbushedLink.land(ambush);
    }
    mustEnd(other, "what happened meanwhile");
    mustEnd(start(script::judge), "a call after the fault");
    return passed;
  }

  /** A part of a script. */
  private interface Part {
    void play() throws Exception;
  }

  private CompletableFuture<Boolean> start(Part part) {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    threads.execute(
        () -> {
          try {
            part.play();
            end.complete(true);
          } catch (Exception | Error e) {
            end.completeExceptionally(e);
          }
        });
    return end;
  }

  /** Waits for a part, and throws what it threw. */
  private static boolean endsWithin(Future<?> part, Duration time) throws Exception {
    try {
      part.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  private static void mustEnd(Future<?> part, String what) throws Exception {
    if (!endsWithin(part, FOR_EVER)) {
      throw ObservedRegistry.broken("5.4", what + " has not ended within " + FOR_EVER);
    }
  }
}
