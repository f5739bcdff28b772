package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CellCallsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final int THREADS = 8;

  private final CellCalls calls = new CellCalls("memory");
  private final CompletableFuture<Boolean> healed = new CompletableFuture<>();
  private final AtomicInteger writes = new AtomicInteger();

  @AfterEach
  void close() {
    healed.complete(true);
    assertThat(calls.close(Deadline.after(LONG))).isTrue();
  }

  @Test
  void aWriteThatFailedWhileItWasQueuedIsNeverSent() throws Exception {
    CountDownLatch hung = new CountDownLatch(THREADS);
    for (int i = 0; i < THREADS; i++) {
      Callable<Boolean> hangs =
          () -> {
            hung.countDown();
            return healed.join();
          };
      new Thread(new FutureTask<>(() -> call(LONG, hangs)), "caller").start();
    }
    assertThat(hung.await(1, TimeUnit.MINUTES)).isTrue();

    assertThatThrownBy(() -> call(Duration.ZERO, writes::incrementAndGet))
        .isInstanceOf(UnavailableException.class);
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> call(LONG, writes::incrementAndGet))
        .isInstanceOf(UnavailableException.class);
    assertThat(Thread.interrupted()).isTrue();

    close();
    assertThatThrownBy(() -> call(LONG, writes::incrementAndGet))
        .isInstanceOf(ClosedException.class);
    assertThat(writes).hasValue(0);
  }

  @Test
  void aFailureOfTheContractKeepsItsTypeAndAnyOtherIsAnOutage() {
    Exception damage = new DamagedException("no note");
    Exception outage = new IllegalStateException("no connection");
    assertThatThrownBy(() -> call(LONG, throwing(damage))).isSameAs(damage);
    assertThatThrownBy(() -> call(LONG, throwing(outage)))
        .isInstanceOf(UnavailableException.class)
        .hasCause(outage);
  }

  private static Callable<Void> throwing(Exception failure) {
    return () -> {
      throw failure;
    };
  }

  private <T> T call(Duration timeout, Callable<T> call) throws Exception {
    return calls.call("write", Deadline.after(timeout), call);
  }
}
