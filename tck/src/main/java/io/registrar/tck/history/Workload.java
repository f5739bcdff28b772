package io.registrar.tck.history;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Concurrent clients that share a call budget and a batch counter.
 *
 * @param timeout of each call, except those deliberately cut short
 */
record Workload(
    AtomicInteger callsLeft, AtomicInteger operations, Recorder recorder, Duration timeout) {
  static final int CLIENTS = 4;

  /**
   * Runs the clients until their calls are used up.
   *
   * @param storages one for each client; may be the same
   */
  void run(List<Storage> storages, long seed) throws Exception {
    ExecutorService threads =
        Executors.newFixedThreadPool(storages.size(), Daemons.named("tck-client"));
    try {
      List<Future<Void>> clients = new ArrayList<>();
      for (int i = 0; i < storages.size(); i++) {
        Random random = new Random(seed * 31 + i);
        clients.add(threads.submit(new HistoryClient(i, storages.get(i), random, this)));
      }
      for (Future<Void> client : clients) {
        await(client);
      }
    } catch (ExecutionException e) {
      throw new AssertionError("a client's call ended in what the contract does not allow", e);
    } finally {
      threads.shutdownNow();
      threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** The contract bounds each call and not their sum, so only a time without any call is late. */
  private void await(Future<Void> client) throws ExecutionException, InterruptedException {
    while (true) {
      int left = Math.max(0, callsLeft.get());
      MachineLoad load = MachineLoad.watch();
      try {
        client.get(timeout.multipliedBy(CLIENTS).toMillis(), TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException e) {
        if (Math.max(0, callsLeft.get()) == left) {
          String late = "the clients have not come to an end";
          Optional<String> excuse = load.starvation();
          if (excuse.isPresent()) {
            throw new MachineTooBusy(
                excuse.get() + ", which may explain that " + late + "; repeat the test");
          }
          throw new AssertionError(late, e);
        }
      }
    }
  }

  /** Runs one more client, so that the very last call is an acknowledged commit. */
  void endAcknowledged(Storage storage) throws StorageException {
    new HistoryClient(CLIENTS, storage, new Random(CLIENTS), this).commitAcknowledged();
  }
}
