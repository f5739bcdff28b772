package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.SyncBaseline;
import io.registrar.benchmark.harness.Trial;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** What three members on one disk wait for: the second of three concurrent syncs. */
final class BareQuorum {
  private BareQuorum() {}

  static void run(Trial trial) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(3);
    CompletionService<SyncBaseline> synced = new ExecutorCompletionService<>(threads);
    try (SyncBaseline first = new SyncBaseline(trial.directory());
        SyncBaseline second = new SyncBaseline(trial.directory());
        SyncBaseline third = new SyncBaseline(trial.directory())) {
      SyncBaseline.compare(
          trial,
          () -> {
            for (SyncBaseline file : List.of(first, second, third)) {
              synced.submit(
                  () -> {
                    file.sync();
                    return file;
                  });
            }
            synced.take().get();
            synced.take().get();
          },
          () -> synced.take().get());
    } finally {
      threads.shutdown();
    }
  }
}
