package io.registrar.tck.network;

import io.registrar.internal.Daemons;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Tries the product of the four lists on a storage, several trials at a time, each on a
 * registry of its own. Runs once.
 */
public final class FaultEnumeration {
  /** Most of a trial is waiting. Each has two storages open. */
  private static final int LANES = 8;

  /** How many exchanges of a call are tried, and of those after a fault, unless all are. */
  private static final int MOST_EXCHANGES = 8;

  private static final int MOST_LATER = 4;

  /**
   * [Internal] The way to the engine.
   *
   * @param detour the same registry, through a proxy at this address
   */
  public record Route(
      InetSocketAddress engine,
      BiFunction<StorageTarget, InetSocketAddress, StorageTarget> detour) {}

  private final StorageTarget target;
  private final Route route;
  private final long seed;
  private final Optional<Duration> time;
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("tck-trial"));
  private final AtomicInteger registries = new AtomicInteger();
  private final AtomicInteger struck = new AtomicInteger();
  private final AtomicReference<@Nullable AssertionError> failure = new AtomicReference<>();

  /**
   * Prepares a run.
   *
   * @param target has been opened once; the trials' registries are named after it
   * @param time after which no further trial begins; empty for the whole product
   */
  public FaultEnumeration(StorageTarget target, Route route, long seed, Optional<Duration> time) {
    this.target = target;
    this.route = route;
    this.seed = seed;
    this.time = time;
  }

  /**
   * Runs it, and says for the report how much was tried.
   *
   * @throws AssertionError with the first combination that broke a rule
   */
  public String run(Set<SpiCall> calls, Set<Fate> fates) throws Exception {
    try {
      List<Callable<List<Combination>>> surveys = new ArrayList<>();
      calls.forEach(call -> surveys.add(() -> combinations(call, fates)));
      List<Combination> product = together(surveys).stream().flatMap(List::stream).toList();
      struck.set(0);
      tryInOrder(CoveringOrder.of(product, new Random(seed)));
      if (struck.get() == 0) {
        throw new AssertionError(
            "no call went through the proxy; the detour of withConnection must lead to its address");
      }
      return String.format(Locale.ROOT, "%,d of %,d combinations", struck.get(), product.size());
    } finally {
      threads.shutdownNow();
    }
  }

  /** Counts the exchanges of a call, and those that follow a fault, by making it. */
  private List<Combination> combinations(SpiCall call, Set<Fate> fates) {
    int count = attempt(Combination.unharmed(call));
    int recovery = 2;
    if (count > 0 && !call.isOfAnElection() && fates.stream().anyMatch(Fate::hasASecondPart)) {
      Exchange last = new Exchange(count, count, 0);
      int made = attempt(new Combination(call, last, Fate.REQUEST_LOST, Meanwhile.NOTHING));
      recovery = Math.max(recovery, made - count);
    }
    Random random = new Random(seed + call.ordinal());
    List<Integer> later = Exchange.sample(recovery, time.isEmpty() ? recovery : MOST_LATER, random);
    List<Combination> all = new ArrayList<>();
    for (int number : Exchange.sample(count, time.isEmpty() ? count : MOST_EXCHANGES, random)) {
      for (Fate fate : fates) {
        for (int second : fate.hasASecondPart() ? later : List.of(0)) {
          for (Meanwhile meanwhile : Meanwhile.values()) {
            all.add(new Combination(call, new Exchange(number, count, second), fate, meanwhile));
          }
        }
      }
    }
    return all.stream().filter(Combination::makesSense).toList();
  }

  private void tryInOrder(CoveringOrder order) throws Exception {
    Set<Combination> least = Set.copyOf(order.all().subList(0, order.least()));
    // Trials that wait for a timeout have lanes of their own, or they would soon fill all.
    Queue<Combination> waiting = new ConcurrentLinkedQueue<>();
    Queue<Combination> quick = new ConcurrentLinkedQueue<>();
    order.all().forEach(it -> (it.fate().cutsOff() ? waiting : quick).add(it));
    Optional<Deadline> end = time.map(Deadline::after);
    Predicate<Combination> wanted =
        it -> least.contains(it) || !end.map(Deadline::hasPassed).orElse(false);
    List<Callable<Boolean>> lanes = new ArrayList<>();
    for (int lane = 0; lane < LANES; lane++) {
      List<Queue<Combination>> queues =
          lane % 2 == 0 ? List.of(quick, waiting) : List.of(waiting, quick);
      lanes.add(
          () -> {
            queues.forEach(queue -> drain(queue, wanted));
            return true;
          });
    }
    together(lanes);
  }

  private void drain(Queue<Combination> queue, Predicate<Combination> wanted) {
    for (Combination next = queue.poll(); next != null; next = queue.poll()) {
      if (failure.get() == null && wanted.test(next) && !threads.isShutdown()) {
        attempt(next);
      }
    }
  }

  /** Runs a trial, and answers how many exchanges its call made. */
  private int attempt(Combination combination) {
    String name = target.registry().text();
    // The end of a name is what tells it from its neighbours.
    String stem = name.substring(Math.max(0, name.length() - 54));
    try {
      StorageTarget fresh = target.named(stem + "-" + registries.incrementAndGet());
      FaultTrial.Passed passed = FaultTrial.run(combination, fresh, route, threads);
      if (passed.struck()) {
        struck.incrementAndGet();
      }
      return passed.exchanges();
    } catch (Exception | AssertionError e) {
      failure.compareAndSet(null, combination.failed(e, seed));
      return 0;
    }
  }

  /** Waits for all, so that nobody still uses a registry when the test is over. */
  private <T> List<T> together(List<Callable<T>> tasks) throws Exception {
    List<T> results = new ArrayList<>();
    for (Future<T> task : threads.invokeAll(tasks)) {
      results.add(task.get());
    }
    AssertionError first = failure.get();
    if (first != null) {
      throw first;
    }
    return results;
  }
}
