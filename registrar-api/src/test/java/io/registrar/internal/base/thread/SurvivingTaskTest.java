package io.registrar.internal.base.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.CapturedLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SurvivingTaskTest {
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void aTaskThatFailsEveryOtherTimeIsLoggedOnce() throws InterruptedException {
    CountDownLatch many = new CountDownLatch(20);
    Runnable task =
        () -> {
          many.countDown();
          if (runs.incrementAndGet() % 2 == 0) {
            throw new StackOverflowError("every other time");
          }
        };
    ScheduledExecutorService timer = Daemons.scheduler("now-and-then");
    try (CapturedLog log = new CapturedLog("io.registrar.internal")) {
      timer.scheduleWithFixedDelay(task, 0, 1, TimeUnit.MILLISECONDS);
      many.await();
      assertThat(log.lines()).filteredOn(it -> it.contains("now-and-then")).hasSize(1);
      assertThat(log.stacks()).contains("every other time");
    } finally {
      timer.shutdownNow();
    }
  }

  @Test
  void theFailureOfASingleTaskIsLogged() throws Exception {
    ScheduledExecutorService timer = Daemons.scheduler("once");
    try (CapturedLog log = new CapturedLog("io.registrar.internal")) {
      timer.execute(
          () -> {
            throw new AssertionError("only once");
          });
      timer.submit(() -> {}).get();
      assertThat(log.stacks()).contains("only once");
    } finally {
      timer.shutdownNow();
    }
  }

  @Test
  void aLoopRunsUntilItReturnsAndKeepsItsInterrupt() {
    try (CapturedLog log = new CapturedLog("io.registrar.internal")) {
      Thread.currentThread().interrupt();
      SurvivingTask.loop(
              () -> {
                if (runs.incrementAndGet() < 3) {
                  throw new Unprintable();
                }
              })
          .run();
      assertThat(Thread.interrupted()).isTrue();
      assertThat(runs).hasValue(3);
      assertThat(log.lines()).filteredOn(it -> it.contains("Unprintable")).hasSize(1);
    }
  }

  private static final class Unprintable extends Error {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new NoClassDefFoundError("a part of the message");
    }
  }

  @Test
  @Tag("slow")
  void aSchedulerOutlastsAHeapWithoutAFreeByte() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Process child =
        new ProcessBuilder(
                java,
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classes,
                FullHeap.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(child.inputReader().lines()).contains("it goes on");
    } finally {
      child.destroyForcibly();
    }
  }

  static final class FullHeap {
    private static volatile Object @Nullable [] ballast;

    public static void main(String[] none) throws InterruptedException {
      long second = Duration.ofSeconds(1).toNanos();
      AtomicInteger ticks = new AtomicInteger();
      Daemons.scheduler("ticks")
          .scheduleWithFixedDelay(ticks::incrementAndGet, 0, 1, TimeUnit.MILLISECONDS);
      awaitMore(ticks);
      for (int size = 1 << 16; size > 0; size /= 4) {
        fill(size);
      }
      for (int i = 0; i < 10; i++) {
        fill(1);
        LockSupport.parkNanos(second / 10);
      }
      ballast = null;
      System.out.println(awaitMore(ticks) ? "\nit goes on" : "\nit has ended");
    }

    private static void fill(int size) {
      try {
        while (true) {
          Object[] more = new Object[size];
          more[0] = ballast;
          ballast = more;
        }
      } catch (OutOfMemoryError full) {
        return;
      }
    }

    private static boolean awaitMore(AtomicInteger ticks) {
      int wanted = ticks.get() + 10;
      for (int i = 0; i < 1_000 && ticks.get() < wanted; i++) {
        LockSupport.parkNanos(10_000_000);
      }
      return ticks.get() >= wanted;
    }
  }
}
