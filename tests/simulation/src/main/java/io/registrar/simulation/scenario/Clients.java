package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.simulation.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The threads of the cluster's users, each of which repeats its task at the seed's pace. */
final class Clients {
  /** While this is set, everything must succeed. */
  boolean calm;

  boolean stopped;

  private final Run run;
  private final long pace;
  private final List<Thread> threads = new ArrayList<>();

  Clients(Run run) {
    this.run = run;
    this.pace = run.any(3 * SECOND, 20 * SECOND, 2 * MINUTE);
  }

  void start(String name, int count, Supplier<Run.Task> each) {
    for (int i = 0; i < count; i++) {
      Run.Task task = each.get();
      threads.add(
          run.start(
              run.outside,
              name,
              () -> {
                for (; !stopped; sleep(run.between(MS, pace))) {
                  task.run();
                }
              }));
    }
  }

  Duration anyTimeout() {
    return Duration.ofNanos(
        calm ? 5 * SECOND : run.between(run.oneIn(10) ? MS : SECOND, 2 * MINUTE));
  }

  void stop() throws InterruptedException {
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
