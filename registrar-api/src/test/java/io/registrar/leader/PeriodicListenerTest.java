package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.registrar.CapturedLog;
import io.registrar.Registrar;
import io.registrar.internal.elector.term.PeriodicListener;
import io.registrar.internal.elector.view.StarterHooks;
import io.registrar.memory.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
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
    try (var log = new CapturedLog(PeriodicListener.class.getName());
        var elector = start("a", SHORT, swallowing)) {
      await().atMost(PATIENCE).until(() -> runs.get() == 1);
      elector.standDown();

      assertThat(runs).hasValue(1);
      assertThat(log.lines())
          .anyMatch(it -> it.matches("WARN .*PeriodicListenerTest.* in mid-run .*"));
      assertThat(elector.warnings()).isEmpty();
    }
  }

  @Test
  void aTaskThatFailsNowAndThenLogsOneStack() {
    LeaderTask flapping =
        registrar -> {
          if (runs.incrementAndGet() % 2 == 0) {
            throw new IOException("one server is away");
          }
        };
    try (var log = new CapturedLog(PeriodicListener.class.getName());
        var elector = start("a", SHORT, flapping)) {
      await().atMost(PATIENCE).until(() -> runs.get() > 20);
      assertThat(log.stacks()).containsOnlyOnce("one server is away");
      assertThat(elector.warnings()).hasSize(1);
    }
  }

  @Test
  void aFailedTaskIsNamedUntilItSucceedsOrItsTermEnds() {
    ProbedTask always = new ProbedTask(ProbedTask.Doing.THROWING);
    LeaderListener mended = LeaderListener.every(SHORT, registrar -> assertThat(runs).hasValue(1));
    try (var elector = builder().listener(LeaderListener.all(always.listener(), mended)).start()) {
      Callable<Long> named =
          () -> elector.warnings().stream().filter(it -> it.contains("last run")).count();
      await().atMost(PATIENCE).until(named, count -> count == 2);
      runs.set(1);
      await().atMost(PATIENCE).until(named, count -> count == 1);
      elector.standDown();
      assertThat(elector.warnings()).noneMatch(it -> it.contains("last run"));
    }
  }

  @Test
  void aRunWaitsUntilTheLeaseIsRegainedEvenInAWrappedListener() throws Exception {
    LapsingLeases leases = new LapsingLeases(memory);
    leases.lapsed = true;
    ProbedTask daily = new ProbedTask(ProbedTask.Doing.RESTING);
    try (var elector =
        LeaderElector.on("memory", work, leases).listener(daily.listener()::startLeading).start()) {
      elector.awaitLead(PATIENCE);
      assertThat(daily.thread).failsWithin(Duration.ofMillis(300));
      leases.lapsed = false;
      assertThat(daily.thread).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void aTaskRunsWhileRequestsDrain() throws Exception {
    try (var elector = start("a", SHORT, registrar -> runs.incrementAndGet())) {
      elector.awaitLead(PATIENCE);
      ((StarterHooks) elector).markEnding();
      runs.set(0);
      await().atMost(PATIENCE).until(() -> runs.get() > 2);
    }
  }

  @Test
  @Tag("slow")
  void aRunThatHangsEndsTheElectorAtItsLimitEvenInAnOutage() {
    ProbedTask deaf = new ProbedTask(ProbedTask.Doing.DEAF);
    ElectorBuilder builder = builder().listener(deaf.listener());
    builder.lateRunLimit = Duration.ofSeconds(12);
    try (var elector = builder.start()) {
      assertThat(deaf.thread).succeedsWithin(PATIENCE);
      memory.cutOff();
      memory.depose();
      assertThat(elector.ended()).succeedsWithin(PATIENCE);
      assertThat(elector.ended().join().next()).isEqualTo(LeaderEnd.Next.START_AGAIN);
      assertThat(elector.health().explanation()).contains("ProbedTask", "12secs after its term");
    } finally {
      deaf.released.complete(true);
    }
  }

  @Test
  void anyMemberMayCloseTheElectorWithoutWaitingForItself() {
    CompletableFuture<LeaderElector> own = new CompletableFuture<>();
    CompletableFuture<Boolean> endedFirst = new CompletableFuture<>();
    LeaderListener closing =
        registrar -> {
          own.get().close();
          endedFirst.complete(registrar.terminated().isDone());
        };
    try (var elector =
        builder()
            .listener(LeaderListener.all(registrar -> {}, LeaderListener.all(closing)))
            .start()) {
      own.complete(elector);
      assertThat(endedFirst).succeedsWithin(PATIENCE).isEqualTo(false);
      assertThat(elector.ended()).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void aClosedRegistrarIsNotCalledAHandOver() throws Exception {
    try (var elector = builder().afterLostLead(AfterLostLead.EXIT).start()) {
      elector.awaitLead(PATIENCE).close();
      assertThat(elector.ended().get().explanation()).startsWith("its registrar was closed");
    }
  }

  @Test
  void thePauseMustBePositive() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LeaderListener.every(Duration.ZERO, registrar -> {}))
        .withMessageContaining("must be positive");
  }

  private ElectorBuilder builder() {
    return LeaderElector.on("memory", work, memory::open);
  }

  private LeaderElector start(String name, Duration pause, LeaderTask task) {
    return LeaderElector.on("memory", work.resolve(name), memory::open)
        .listener(LeaderListener.every(pause, task))
        .start();
  }
}
