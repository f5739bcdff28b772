package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.registrar.CapturedLog;
import io.registrar.Registrar;
import io.registrar.memory.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PeriodicListenerTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(1);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final AtomicInteger runs = new AtomicInteger();

  static List<Throwable> failures() {
    return List.of(
        new IOException("the mail is away"),
        new InterruptedException("the task's own"),
        new StackOverflowError("a deep job"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailingRunIsLoggedOnceAndFollowedByTheNext(Throwable failure) {
    LeaderTask failing =
        registrar -> {
          runs.incrementAndGet();
          Thread.currentThread().interrupt();
          if (failure instanceof Error error) {
            throw error;
          }
          throw (Exception) failure;
        };
    try (var log = new CapturedLog(PeriodicListener.class.getName());
        var elector = start("a", SHORT, failing)) {
      await().atMost(PATIENCE).until(() -> runs.get() > 20);

      assertThat(elector.health().isInOrder()).isTrue();
      assertThat(elector.warnings())
          .singleElement()
          .asString()
          .contains("periodic task", failure.getClass().getName());
      assertThat(log.stacks()).containsOnlyOnce(failure.getMessage());
    }
  }

  @Test
  void onlyTheLeaderRunsItAndAtOnce() throws Exception {
    Duration rarely = Duration.ofDays(1);
    CompletableFuture<Registrar> first = new CompletableFuture<>();
    CompletableFuture<Registrar> second = new CompletableFuture<>();
    try (var leader = start("a", rarely, first::complete)) {
      assertThat(first).succeedsWithin(PATIENCE).isSameAs(leader.awaitLead(PATIENCE));
      try (var standby = start("b", rarely, second::complete)) {
        await().atMost(PATIENCE).until(() -> standby.health().isInOrder());
        assertThat(second).isNotDone();
        leader.standDown();

        assertThat(second).succeedsWithin(PATIENCE).isSameAs(standby.awaitLead(PATIENCE));
      }
    }
  }

  @Test
  void aRunThatSwallowsItsInterruptIsTheLast() {
    LeaderTask swallowing =
        registrar -> {
          runs.incrementAndGet();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            throw new IllegalStateException("wrapped, as libraries do", e);
          }
        };
    try (var elector = start("a", SHORT, swallowing)) {
      await().atMost(PATIENCE).until(() -> runs.get() == 1);
      elector.standDown();

      assertThat(runs).hasValue(1);
      assertThat(elector.warnings()).isEmpty();
    }
  }

  @Test
  void thePauseMustBePositive() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LeaderListener.every(Duration.ZERO, registrar -> {}))
        .withMessageContaining("must be positive");
  }

  private LeaderElector start(String name, Duration pause, LeaderTask task) {
    return LeaderElector.on("memory", work.resolve(name), memory::open)
        .listener(LeaderListener.every(pause, task))
        .start();
  }
}
