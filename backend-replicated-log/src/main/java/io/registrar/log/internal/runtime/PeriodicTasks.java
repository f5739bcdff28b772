package io.registrar.log.internal.runtime;

import io.registrar.internal.Daemons;
import io.registrar.internal.OutOfMemory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a member's background tasks every second, on a thread that ends with the replica. */
final class PeriodicTasks {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ReplicaLoop loop;
  private final List<Runnable> tasks = new CopyOnWriteArrayList<>();

  PeriodicTasks(ReplicaLoop loop) {
    this.loop = loop;
  }

  void add(Runnable task) {
    tasks.add(task);
  }

  void start() {
    Daemons.start(
        "log-periodic-" + loop.status().member().id().value(), OutOfMemory.retrying(this::run));
  }

  private void run() {
    try {
      while (!loop.awaitEnd(EVERY_NANOS)) {
        tasks.forEach(PeriodicTasks::runOrLog);
      }
    } catch (InterruptedException e) {
      LOG.debug("the member's periodic tasks were interrupted", e);
    }
  }

  /** A failing task must not end the thread. */
  private static void runOrLog(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("internal error in a member's periodic task", e);
    }
  }
}
