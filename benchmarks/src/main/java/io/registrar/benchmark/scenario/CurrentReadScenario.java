package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.scenario.InTurns.Figure;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Current reads on a standby of an idle registry, beside bare reads of its storage's head. */
final class CurrentReadScenario {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final double TURN_SECONDS = 0.25;
  private static final int READERS = 64;

  private final ExecutorService threads = Executors.newFixedThreadPool(READERS);

  private record Master(LeaderElector elector, CompletableFuture<Storage> storage) {}

  private CurrentReadScenario() {}

  /** Starts a master in this process for each location. */
  static void run(Trial trial, List<StoreLocation> locations) throws Exception {
    List<Master> masters = new ArrayList<>();
    for (StoreLocation location : locations) {
      masters.add(start(location, trial.directory().resolve("master-" + masters.size())));
    }
    LeaderElector leader = takeLeader(masters);
    new RegistrarTarget(leader.registrar().orElseThrow(), new SampleAgents(SampleAgents.FEW))
        .filled();
    new CurrentReadScenario()
        .measure(trial, masters.get(0).elector(), masters.get(0).storage().get());
  }

  private void measure(Trial trial, LeaderElector standby, Storage storage) throws Exception {
    Callable<?> current = () -> standby.current(TIMEOUT);
    Callable<?> bare = () -> StoredRegistry.head(storage, TIMEOUT);
    for (int readers : List.of(READERS, 1)) {
      rate(current, readers, trial.options().warmUpSeconds / 2);
    }
    InTurns.compare(
        trial,
        "cost",
        new Figure("current", () -> 1e6 / rate(current, 1, TURN_SECONDS)),
        new Figure("bare", () -> 1e6 / rate(bare, 1, TURN_SECONDS)));
    InTurns.compare(
        trial,
        "gain",
        new Figure("rate64", () -> rate(current, READERS, TURN_SECONDS)),
        new Figure("rate1", () -> rate(current, 1, TURN_SECONDS)));
    if (standby.registrar().isPresent()) {
      throw new IllegalStateException("the standby has taken over; run this on an idle machine");
    }
  }

  private double rate(Callable<?> read, int readers, double seconds) throws Exception {
    long start = System.nanoTime();
    Callable<Long> reader =
        () -> {
          long count = 0;
          for (; Measurements.secondsSince(start) < seconds; count++) {
            read.call();
          }
          return count;
        };
    long reads = 0;
    for (Future<Long> count : threads.invokeAll(Collections.nCopies(readers, reader))) {
      reads += count.get();
    }
    return reads / Measurements.secondsSince(start);
  }

  private static Master start(StoreLocation location, Path work) throws Exception {
    StorageSource source = location.source();
    CompletableFuture<Storage> opened = new CompletableFuture<>();
    StorageSource shared =
        () -> {
          Storage storage = source.open();
          opened.complete(storage);
          return storage;
        };
    return new Master(
        LeaderElector.on(location.provider(), Files.createDirectories(work), shared)
            .types(Worker.TYPE)
            .start(),
        opened);
  }

  /** Removes it from the list. */
  private static LeaderElector takeLeader(List<Master> masters) throws InterruptedException {
    while (true) { // the scenario's own timeout bounds this
      for (int i = 0; i < masters.size(); i++) {
        if (masters.get(i).elector().registrar().isPresent()) {
          return masters.remove(i).elector();
        }
      }
      TimeUnit.MILLISECONDS.sleep(20);
    }
  }
}
