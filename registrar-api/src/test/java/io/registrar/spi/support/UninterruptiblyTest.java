package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

class UninterruptiblyTest {
  @Test
  void itWaitsOnAfterAnInterruptAndSetsTheFlagAgain() {
    AtomicInteger waits = new AtomicInteger();

    boolean happened =
        Uninterruptibly.await(
            Deadline.after(Duration.ofHours(1)),
            (time, unit) -> {
              if (waits.incrementAndGet() == 1) {
                throw new InterruptedException();
              }
              return waits.get() == 3;
            });

    assertThat(Thread.interrupted()).isTrue();
    assertThat(happened).isTrue();
    assertThat(waits).hasValue(3);
  }

  @Test
  void anInterruptedThreadTakesAFreeLockAfterTheDeadline() {
    Thread.currentThread().interrupt();

    boolean locked =
        Uninterruptibly.await(Deadline.after(Duration.ZERO), new ReentrantLock()::tryLock);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(locked).isTrue();
  }

  @Test
  void itGivesUpAtTheDeadline() {
    Deadline deadline = Deadline.after(Duration.ofMillis(5));

    assertThat(Uninterruptibly.join(deadline, Thread.currentThread())).isFalse();
    assertThat(deadline.hasPassed()).isTrue();
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void anInterruptedThreadWaitsForAFutureUntilTheDeadline() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(
            () ->
                Uninterruptibly.get(
                    Deadline.after(Duration.ofMillis(5)), new CompletableFuture<>()))
        .isInstanceOf(TimeoutException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
