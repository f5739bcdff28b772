package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.registrar.CapturedLog;
import io.registrar.Registrar;
import io.registrar.RegistryEdit;
import io.registrar.Termination;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.LoggerFactory;

/** What becomes of an elector while an operation does not return. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedLeaderTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final String WRITER = "io.registrar.internal.registrar.commit.CommitLoop";
  private static final String AT_THE_LIMIT =
      "an operation or an observer has not returned within the operation limit of 1secs;"
          + " the log shows where it is stuck";

  @TempDir Path work;
  private final Semaphore release = new Semaphore(0);

  @AfterEach
  void release() {
    release.release();
  }

  @Test
  void itShowsInHealthAndInTheLogUntilItReturns() throws Exception {
    try (var log = new CapturedLog("io.registrar.internal.registrar.calls");
        var elector = inMemory().options(it -> it.storeTimeout(SHORT)).start()) {
      Registrar registrar = elector.awaitLead(PATIENCE);
      var caller = new FutureTask<>(() -> registrar.applyAndWait(this::blockForACaller));
      new Thread(caller, "caller").start();
      await().atMost(PATIENCE).until(() -> !elector.health().explanation().isEmpty());
      String explanation = elector.health().explanation();
      release.release();

      assertThat(explanation).contains("an operation has not returned for more than 1secs");
      await().atMost(PATIENCE).until(() -> log.stacks().contains("blockForACaller"));
      assertThat(caller.get().result()).isTrue();
      await().atMost(PATIENCE).until(() -> elector.health().explanation().isEmpty());
    }
  }

  @Test
  void afterTheLimitTheMasterStandsByAndCanLeadAgain() throws Exception {
    try (var elector = inMemory().options(it -> it.operationLimit(SHORT)).start()) {
      Registrar first = elector.awaitLead(PATIENCE);
      first.apply(this::block);
      await().atMost(PATIENCE).until(() -> elector.registrar().orElse(first) != first);
      assertThat(elector.awaitLead(PATIENCE).applyAndWait(edit -> true).result()).isTrue();
      assertThat(first.terminated().join())
          .isEqualTo(new Termination(Termination.Reason.FAULT, AT_THE_LIMIT, Optional.empty()));
    }
  }

  /** The end is delivered only after the step that ends the registrar has run for a second time. */
  @Test
  void aFullHeapAtTheLimitDoesNotEndTheElector() throws Exception {
    var reports = new Semaphore(0);
    var heapIsFull = new AtomicBoolean(true);
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().contains("limit of 1100ms")) {
              if (heapIsFull.getAndSet(false)) {
                throw new OutOfMemoryError("Java heap space");
              }
              reports.release();
            }
          }
        };
    await().atMost(PATIENCE).until(() -> LoggerFactory.getLogger(WRITER) instanceof Logger);
    var log = (Logger) LoggerFactory.getLogger(WRITER);
    appender.start();
    log.addAppender(appender);
    try (var elector = inMemory().options(it -> it.operationLimit(SHORT.plusMillis(100))).start()) {
      Registrar first = elector.awaitLead(PATIENCE);
      var unused =
          first.apply(this::block).whenComplete((any, e) -> reports.acquireUninterruptibly());
      await()
          .atMost(PATIENCE)
          .until(() -> elector.ended().isDone() || elector.registrar().orElse(first) != first);
      assertThat(elector.ended()).isNotDone();
      assertThat(heapIsFull).isFalse();
    } finally {
      log.detachAppender(appender);
    }
  }

  @Test
  void afterTheLimitTheElectorEndsIfItIsToldTo() throws Exception {
    var builder = inMemory().afterLostLead(AfterLostLead.EXIT);
    try (var elector = builder.options(it -> it.operationLimit(SHORT)).start()) {
      elector.awaitLead(PATIENCE).apply(this::block);
      LeaderEnd end = elector.ended().join();
      assertThat(end.reason()).isEqualTo(LeaderEnd.Reason.RESIGNED);
      assertThat(end.next()).isEqualTo(LeaderEnd.Next.START_AGAIN);
      assertThat(end.explanation()).isEqualTo(AT_THE_LIMIT);
      assertThat(end.cause()).isEmpty();
    }
  }

  @Test
  void anErrorWithTheWordsOfTheLimitEndsTheElector() throws Exception {
    try (var elector = inMemory().options(it -> it.operationLimit(PATIENCE)).start()) {
      elector
          .awaitLead(PATIENCE)
          .apply(
              edit -> {
                throw new InternalError(AT_THE_LIMIT);
              });
      LeaderEnd end = elector.ended().join();
      assertThat(end.reason()).isEqualTo(LeaderEnd.Reason.FAULT);
      assertThat(end.explanation()).contains(AT_THE_LIMIT);
    }
  }

  private ElectorBuilder inMemory() {
    return LeaderElector.on("in_memory", work, Map.of());
  }

  private boolean blockForACaller(RegistryEdit edit) {
    return block(edit);
  }

  private boolean block(RegistryEdit edit) {
    release.acquireUninterruptibly();
    return true;
  }
}
