package io.registrar.log.internal.runtime;

import io.registrar.log.replica.ReplicaStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a member does each second beside its log, on a thread that ends with the replica. */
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
    Thread thread = new Thread(this::run, "log-rounds-" + loop.status().member().id().value());
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    try {
      while (!loop.await(ReplicaStatus::hasEnded, EVERY_NANOS).hasEnded()) {
        tasks.forEach(PeriodicTasks::runOrLog);
      }
    } catch (InterruptedException e) {
      LOG.debug("the member's rounds were interrupted", e);
    }
  }

  /** One that fails must not be the last. */
  private static void runOrLog(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("a fault in the program, in what a member does each second", e);
    }
  }
}
