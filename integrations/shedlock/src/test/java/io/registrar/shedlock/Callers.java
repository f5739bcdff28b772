package io.registrar.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes calls on threads of one kind, and checks that a waiting call would keep no carrier. Beside
 * a virtual thread another must go on ticking. A platform thread must be inside no monitor, which
 * shows the same on every JDK.
 */
final class Callers {
  enum Kind {
    PLATFORM,
    VIRTUAL
  }

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Kind kind;
  private final ThreadFactory threads;
  private final AtomicLong ticks = new AtomicLong();

  Callers(Kind kind) throws ReflectiveOperationException {
    this.kind = kind;
    threads = kind == Kind.PLATFORM ? Thread::new : virtualThreads();
    start("ticking", this::tick);
  }

  /** By reflection, because the tests are compiled for Java 17. */
  private static ThreadFactory virtualThreads() throws ReflectiveOperationException {
    Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
    return (ThreadFactory)
        Class.forName("java.lang.Thread$Builder").getMethod("factory").invoke(builder);
  }

  private Void tick() {
    while (true) { // until the process ends
      ticks.incrementAndGet();
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
    }
  }

  Call start(String name, Callable<?> body) {
    FutureTask<?> task = new FutureTask<>(body);
    Thread thread = threads.newThread(task);
    thread.setName(name);
    thread.start();
    return new Call(thread, task);
  }

  record Call(Thread thread, Future<?> end) {
    boolean waits() {
      return thread.getState() != Thread.State.RUNNABLE;
    }
  }

  void requireFreeCarrier(Call call) {
    String name = call.thread().getName();
    await(name).pollInterval(Duration.ofMillis(5)).atMost(PATIENCE).until(call::waits);
    long before = ticks.get();
    await("ticks beside " + name)
        .pollInterval(Duration.ofMillis(5))
        .atMost(PATIENCE)
        .until(() -> ticks.get() > before + 10);
    if (kind == Kind.PLATFORM) {
      ThreadInfo found =
          await(name)
              .pollInterval(Duration.ofMillis(5))
              .atMost(PATIENCE)
              .until(() -> inspect(call.thread()), it -> it.getLockInfo() != null);
      assertThat(found.getLockedMonitors()).as("monitors of " + found).isEmpty();
      assertThat(found.getStackTrace()[0].getMethodName()).as("%s", found).isEqualTo("park");
    }
    assertThat(call.end().isDone()).as(name + " has ended").isFalse();
  }

  private static ThreadInfo inspect(Thread thread) {
    return ManagementFactory.getThreadMXBean()
        .getThreadInfo(new long[] {thread.getId()}, true, false)[0];
  }
}
