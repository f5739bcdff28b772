package io.registrar.internal.elector.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.CapturedLog;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class CachedValueTest {
  private final AtomicInteger reads = new AtomicInteger();

  @Test
  void freshValueIsNotReloaded() throws Exception {
    CachedValue<Integer> young =
        new CachedValue<>(() -> reads.incrementAndGet(), Duration.ofHours(1));
    assertThat(young.get().value()).isEqualTo(1);
    assertThat(young.get().value()).isEqualTo(1);
    CachedValue<Integer> old = new CachedValue<>(() -> reads.incrementAndGet(), Duration.ZERO);
    assertThat(old.get().value()).isEqualTo(2);
    assertThat(old.get().value()).isEqualTo(3);
  }

  @Test
  void anUnexpectedFailureInTheBackgroundIsLoggedWithItsStack() {
    CachedValue<Integer> broken =
        new CachedValue<>(
            () -> {
              throw new IllegalStateException("a bug of the storage");
            },
            Duration.ZERO);
    try (var log = new CapturedLog(CachedValue.class.getName())) {
      broken.refreshInBackground(Duration.ofMinutes(1));

      assertThat(log.lines()).anyMatch(line -> line.startsWith("WARN"));
      assertThat(log.stacks()).contains("a bug of the storage");
    }
  }

  @Test
  void whileOneReadsTheOthersGetTheLastReading() throws Exception {
    CountDownLatch reading = new CountDownLatch(1);
    CountDownLatch answered = new CountDownLatch(1);
    CachedValue<Integer> slow =
        new CachedValue<>(
            () -> {
              int read = reads.incrementAndGet();
              if (read == 2) {
                reading.countDown();
                await(answered);
              }
              return read;
            },
            Duration.ZERO);
    assertThat(slow.get().value()).isEqualTo(1);
    CompletableFuture<Integer> second = CompletableFuture.supplyAsync(() -> value(slow));
    await(reading);
    assertThat(slow.get().value()).isEqualTo(1);
    assertThat(second).isNotDone();
    answered.countDown();
    assertThat(second.get(60, TimeUnit.SECONDS)).isEqualTo(2);
  }

  @Test
  void aCallerWhoCannotUseAnOldReadingWaitsForTheNext() throws Exception {
    CountDownLatch reading = new CountDownLatch(1);
    CountDownLatch answered = new CountDownLatch(1);
    CachedValue<Integer> slow =
        new CachedValue<>(
            () -> {
              int read = reads.incrementAndGet();
              if (read == 2) {
                reading.countDown();
                await(answered);
              }
              return read;
            },
            Duration.ZERO);
    Duration minute = Duration.ofMinutes(1);
    assertThat(slow.getNoOlderThan(minute, minute).value()).isEqualTo(1);
    CompletableFuture<Integer> second = CompletableFuture.supplyAsync(() -> value(slow));
    await(reading);

    assertThat(slow.getNoOlderThan(minute, minute).value()).as("young enough").isEqualTo(1);
    assertThatThrownBy(() -> slow.getNoOlderThan(Duration.ZERO, Duration.ofMillis(1)))
        .isInstanceOf(UnavailableException.class);
    FutureTask<Integer> third =
        new FutureTask<>(() -> slow.getNoOlderThan(Duration.ZERO, minute).value());
    Thread waiter = new Thread(third);
    waiter.start();
    Awaitility.await().until(() -> waiter.getState() == Thread.State.TIMED_WAITING);
    answered.countDown();

    assertThat(third.get(60, TimeUnit.SECONDS)).isEqualTo(second.get(60, TimeUnit.SECONDS));
  }

  @Test
  void aReadingThatFailsSaysWhyAndTheLastOneStays() throws Exception {
    CachedValue<Integer> failing =
        new CachedValue<>(
            () -> {
              if (reads.incrementAndGet() > 1) {
                throw new UnavailableException("it is away");
              }
              return 1;
            },
            Duration.ZERO);
    assertThat(failing.get().value()).isEqualTo(1);
    assertThatThrownBy(failing::get)
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("it is away");
    assertThat(failing.isWorking(Duration.ofMinutes(1))).isFalse();
  }

  private static int value(CachedValue<Integer> refreshed) {
    try {
      return refreshed.get().value();
    } catch (UnavailableException e) {
      throw new AssertionError(e);
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
