package io.registrar.example.jobs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/** New keys, repeats and notes, at each instance in turn. Each wait reports what has failed. */
final class SteadyTraffic implements AutoCloseable {
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger rounds = new AtomicInteger();
  private final Future<?> running;
  private volatile boolean finishing;

  SteadyTraffic(RepeatingClient client, NoteTracker notes) {
    running =
        thread.scheduleWithFixedDelay(() -> round(client, notes), 0, 100, TimeUnit.MILLISECONDS);
  }

  private void round(RepeatingClient client, NoteTracker notes) {
    if (finishing) {
      return;
    }
    int instance = JobCluster.INSTANCES.get(rounds.get() % JobCluster.INSTANCES.size());
    client.submit(instance);
    client.repeatAny(instance);
    try {
      notes.writeAndCheck(instance);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    rounds.incrementAndGet();
  }

  void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(JobCluster.PATIENCE)
        .until(
            () -> {
              throwFailure();
              return condition.call();
            });
  }

  void awaitProgress() {
    int enough = rounds.get() + 12;
    await("more requests", () -> rounds.get() >= enough);
  }

  /** Lets the round end that is under way. */
  void finish() throws Exception {
    thread.submit(() -> finishing = true).get(JobCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    throwFailure();
  }

  private void throwFailure() throws Exception {
    if (running.isDone()) { // which only a failure brings about
      running.get();
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
