package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What becomes of an elector while an operation does not return. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedLeaderTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration SHORT = Duration.ofSeconds(1);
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
    try (var log = new CapturedLog("io.registrar.internal.calls");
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
