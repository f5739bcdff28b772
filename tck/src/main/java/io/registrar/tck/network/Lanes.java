package io.registrar.tck.network;

import io.registrar.tck.Faults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs several trials at a time, until one has failed. */
record Lanes(ExecutorService threads, Trials trials, Semaphore free) {
  /** Most of a trial is waiting. Each has two storages open. */
  private static final int LANES = 8;

  Lanes(ExecutorService threads, Trials trials) {
    this(threads, trials, new Semaphore(LANES, true));
  }

  /** Starts a trial beside those of {@link #run}. It takes a lane, as engines limit connections. */
  Future<?> start(Runnable trial) {
    free.acquireUninterruptibly();
    return threads.submit(() -> runAndRelease(trial));
  }

  private void runAndRelease(Runnable trial) {
    try {
      trial.run();
    } finally {
      free.release();
    }
  }

  /** Tries them in about this order, as long as more are wanted. */
  void run(List<Combination> order, BooleanSupplier wanted, Consumer<Combination> trial)
      throws Exception {
    // Trials that wait for a timeout have lanes of their own, or they would soon fill all.
    Queue<Combination> waiting = new ConcurrentLinkedQueue<>();
    Queue<Combination> quick = new ConcurrentLinkedQueue<>();
    Queue<Combination> alone = new ConcurrentLinkedQueue<>();
    for (Combination it : order) {
      boolean waits = it.fault().cutsOff() || it.state().followsAnUnknownOutcome();
      (it.interference().forgets() ? alone : waits ? waiting : quick).add(it);
    }
    List<Callable<Boolean>> lanes = new ArrayList<>();
    for (int lane = 0; lane < LANES; lane++) {
      Queue<Combination> first = lane % 2 == 0 ? quick : waiting;
      Queue<Combination> second = lane % 2 == 0 ? waiting : quick;
      lanes.add(() -> drain(first, wanted, trial) && drain(second, wanted, trial));
    }
    together(lanes);
    // Run these alone, because a compaction may affect all registries of the engine.
    drain(alone, wanted, trial);
    trials.mustHavePassed();
  }

  /** As {@link #run}, for trials that restart the engine: each group shares one restart. */
  void runWithRestarts(
      Faults.RestartableEngine engine,
      List<Combination> order,
      BooleanSupplier wanted,
      BiConsumer<Combination, SharedRestart> trial)
      throws Exception {
    // A group takes as long as its slowest trial, so those that wait for a lease stay together.
    List<Combination> sorted = new ArrayList<>(order);
    sorted.sort(Comparator.comparing(it -> !it.call().isOfAnElection()));
    for (int from = 0; from < sorted.size() && wanted.getAsBoolean(); from += LANES) {
      List<Combination> group = sorted.subList(from, Math.min(sorted.size(), from + LANES));
      SharedRestart restart = new SharedRestart(engine, group.size());
      List<Callable<Boolean>> lanes = new ArrayList<>();
      for (Combination it : group) {
        lanes.add(
            () -> {
              try {
                trial.accept(it, restart);
                return true;
              } finally {
                restart.leave();
              }
            });
      }
      together(lanes);
    }
  }

  /** Waits for all, so that nobody still uses a registry when the test is over. */
  <T> List<T> together(List<Callable<T>> tasks) throws Exception {
    List<Future<T>> ended = threads.invokeAll(tasks);
    trials.mustHavePassed();
    List<T> results = new ArrayList<>();
    try {
      for (Future<T> task : ended) {
        results.add(task.get());
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
    return results;
  }

  /** Answers whether it has emptied the queue. */
  private boolean drain(
      Queue<Combination> queue, BooleanSupplier wanted, Consumer<Combination> trial) {
    while (wanted.getAsBoolean() && !trials.haveFailed() && !threads.isShutdown()) {
      Combination next = queue.poll();
      if (next == null) {
        return true;
      }
      free.acquireUninterruptibly();
      runAndRelease(() -> trial.accept(next));
    }
    return false;
  }
}
