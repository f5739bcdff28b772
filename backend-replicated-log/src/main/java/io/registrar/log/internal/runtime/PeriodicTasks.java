package io.registrar.log.internal.runtime;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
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
    tasks.add(new SurvivingTask(task));
  }

  void start() {
    Daemons.start(
        "log-periodic-" + loop.status().member().id().value(), SurvivingTask.loop(this::run));
  }

  private void run() {
    try {
      while (!loop.awaitEnd(EVERY_NANOS)) {
        tasks.forEach(Runnable::run);
      }
    } catch (InterruptedException e) {
      LOG.debug("the member's periodic tasks were interrupted", e);
    }
  }
}
