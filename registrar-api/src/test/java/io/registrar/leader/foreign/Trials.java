package io.registrar.leader.foreign;

import io.registrar.internal.base.thread.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs trials side by side, since each spends its time waiting, and reports all that fail. */
final class Trials implements AutoCloseable {
  interface Trial {
    void run() throws Exception;
  }

  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.numbered("trial"));
  private final List<Future<?>> results = new ArrayList<>();

  void start(String name, Trial trial) {
    results.add(
        threads.submit(
            () -> {
              try {
                trial.run();
              } catch (Exception | AssertionError e) {
                throw new AssertionError(name + ": " + e, e);
              }
            }));
  }

  void requireAllPass() throws InterruptedException {
    List<Throwable> failures = new ArrayList<>();
    for (Future<?> result : results) {
      try {
        result.get();
      } catch (ExecutionException e) {
        failures.add(e.getCause());
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError(failures.toString().replaceAll("\\s+", " "), failures.get(0));
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
