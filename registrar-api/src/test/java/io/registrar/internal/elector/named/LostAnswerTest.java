package io.registrar.internal.elector.named;

import static io.registrar.internal.elector.named.Instances.ADD;
import static io.registrar.internal.elector.named.Instances.LONG;
import static io.registrar.internal.elector.named.Instances.awaitLead;
import static io.registrar.internal.elector.named.Instances.calls;
import static io.registrar.internal.elector.named.Instances.count;
import static io.registrar.internal.elector.named.Instances.lost;
import static io.registrar.internal.elector.named.Instances.onNextRun;
import static io.registrar.internal.elector.named.Instances.receipts;
import static io.registrar.internal.elector.named.Instances.replyLostAfter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.registrar.BusyException;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.UnreachableException;
import io.registrar.internal.elector.named.CallMessage.Status;
import io.registrar.internal.elector.named.Instances.Counter;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.leader.LeaderElector;
import io.registrar.testing.SettableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A call takes effect once or not at all, and says which, whatever is lost. */
class LostAnswerTest {
  private Instances instances;

  @BeforeEach
  void begin(@TempDir Path work) {
    instances = new Instances(work);
  }

  @AfterEach
  void end() {
    instances.close();
  }

  @Test
  void aLostReplyIsSettledWithItsResult() throws Exception {
    instances.start(ADD);
    LeaderElector standby = instances.start(ADD);
    onNextRun(standby, replyLostAfter(() -> {}));

    assertThat(standby.applyAndWait(ADD, "a", LONG)).isInstanceOf(Outcome.Applied.class);

    assertThat(count(standby, "a")).isEqualTo(1);
    assertThat(calls(standby).counts.settles()).isEqualTo(1);
  }

  @Test
  void aLateRequestDoesNotApplyAfterItsCallWasRefused() throws Exception {
    Registrar leads = instances.start(ADD).awaitLead(LONG);
    LeaderElector standby = instances.start(ADD);
    leads.applyAndWait(Instances.add("closed")).result();
    List<CallMessage> late = new ArrayList<>();
    onNextRun(
        standby,
        call -> {
          late.add(call);
          return lost();
        });

    assertThat(standby.applyAndWait(ADD, "a", LONG))
        .isEqualTo(new Outcome.Refused<>(Refusal.Cause.CONFLICT, "closed: come back later"));
    leads
        .applyAndWait(
            edit -> {
              edit.remove(Counter.TYPE, "closed");
              return true;
            })
        .result();

    assertThat(LeaderLink.inProcess(late.get(0)).get().status()).isEqualTo(Status.NOT_DONE);
    assertThat(count(standby, "a")).isZero();
  }

  @Test
  void aLeaderThatLacksTheNameStillSettles() throws Exception {
    LeaderElector first = instances.start(ADD);
    LeaderElector old = instances.start();
    LeaderElector caller = instances.start(it -> it.operations(ADD).neverLead());
    onNextRun(
        caller,
        replyLostAfter(
            () -> {
              first.close();
              awaitLead(old);
            }));

    assertThat(caller.applyAndWait(ADD, "a", LONG).result()).isEqualTo(1);

    assertThatThrownBy(() -> caller.applyAndWait(ADD, "a", LONG))
        .isInstanceOf(UnreachableException.class)
        .hasMessageContaining("lacks this operation");
    assertThat(count(caller, "a")).isEqualTo(1);
  }

  @Test
  void theLeadersOwnCommitInDoubtIsSettled() throws Exception {
    LeaderElector leader = instances.start(ADD);
    leader.applyAndWait(ADD, "a", LONG).result();
    instances.doubtNextCommit.set(true);

    assertThat(leader.applyAndWait(ADD, "a", LONG).result()).isEqualTo(2);

    assertThat(count(leader, "a")).isEqualTo(2);
    assertThat(calls(leader).counts.settles()).isEqualTo(1);
  }

  @Test
  void aSlotExpiresByTheClockAndNothingRunsInItThen() throws Exception {
    SettableClock clock = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
    LeaderElector leader =
        instances.start(it -> it.operations(ADD).options(options -> options.trustedClock(clock)));
    LeaderElector standby = instances.start(ADD);
    List<CallMessage> sent = new ArrayList<>();
    onNextRun(
        standby,
        call -> {
          sent.add(call);
          return LeaderLink.inProcess(call);
        });
    standby.applyAndWait(ADD, "a", LONG).result();

    clock.advance(CallServer.SLOT_KEPT.plusMinutes(10));
    await().atMost(LONG).until(() -> receipts(leader) == 0);

    assertThat(LeaderLink.inProcess(sent.get(0)).get().status()).isEqualTo(Status.NO_SLOT);
    assertThat(standby.applyAndWait(ADD, "a", LONG).result()).isEqualTo(2);
  }

  @Test
  void aSlotThatGoesDuringTheDoubtLeavesItUnknown() throws Exception {
    Registrar leads = instances.start(ADD).awaitLead(LONG);
    LeaderElector standby = instances.start(ADD);
    onNextRun(
        standby,
        replyLostAfter(
            () ->
                leads
                    .apply(
                        edit -> {
                          edit.remove(
                              Receipt.TYPE, edit.all(Receipt.TYPE).findFirst().orElseThrow().id());
                          return true;
                        })
                    .join()));

    assertThatThrownBy(() -> standby.applyAndWait(ADD, "a", LONG))
        .isInstanceOf(OutcomeUnknownException.class);
    assertThat(standby.applyAndWait(ADD, "a", LONG).result()).isEqualTo(2);
  }

  @Test
  void aLeaderThatIsSlowerThanTheFirstPatienceIsHeard() throws Exception {
    instances.start(ADD);
    LeaderElector standby = instances.start(ADD);
    calls(standby).link.firstPatience = Duration.ofMillis(40);
    var later = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);
    calls(standby).sendThrough(call -> LeaderLink.inProcess(call).thenApplyAsync(it -> it, later));

    assertThat(standby.applyAndWait(ADD, "a", LONG).result()).isEqualTo(1);
  }

  @Test
  void onlyTheMasterThatIsNamedServesACall() throws Exception {
    LeaderElector leader = instances.start(ADD);
    CallMessage call =
        new CallMessage("another", CallMessage.Verb.OPEN, "", 0, CallMessage.Request.NONE);

    assertThat(calls(leader).server.serve(call).get().status()).isEqualTo(Status.NOT_DONE);
    assertThat(receipts(leader)).isZero();
  }

  @Test
  void anInterruptSaysWhetherTheCallMayTakeEffect() throws Exception {
    instances.start(ADD);
    LeaderElector standby = instances.start(ADD);
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> standby.applyAndWait(ADD, "a", LONG))
        .isInstanceOf(InterruptedException.class);

    onNextRun(
        standby,
        call -> {
          Thread.currentThread().interrupt();
          return new CompletableFuture<>();
        });
    Throwable inDoubt = catchThrowable(() -> standby.applyAndWait(ADD, "a", LONG).result());

    assertThat(Thread.interrupted()).isTrue();
    assertThat(inDoubt).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void closingLeavesAWaitingCallUnknownAndFailsALaterOne() {
    instances.start(ADD);
    LeaderElector standby = instances.start(ADD);
    onNextRun(
        standby,
        call -> {
          standby.close();
          return new CompletableFuture<>();
        });

    assertThatThrownBy(() -> standby.applyAndWait(ADD, "a", LONG))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("closed");
    assertThatThrownBy(() -> standby.applyAndWait(ADD, "a", LONG))
        .isInstanceOf(UnreachableException.class)
        .hasMessageContaining("closed");
  }

  @Test
  void withoutALeaderTheCallHasNoEffect() {
    LeaderElector only = instances.start(ADD);
    only.standDown();

    assertThatThrownBy(() -> only.applyAndWait(ADD, "a", Duration.ofMillis(200)))
        .isInstanceOf(UnreachableException.class);
  }

  @Test
  void aBusyLeaderIsWaitedForButOnlyBySoManyCalls() throws Exception {
    instances.start(ADD);
    LeaderElector standby = instances.start(ADD);
    CompletableFuture<Boolean> free = new CompletableFuture<>();
    onNextRun(standby, call -> CallServer.now(Status.NOT_DONE, "the queue is full"));
    assertThat(standby.applyAndWait(ADD, "a", LONG).result()).isEqualTo(1);
    calls(standby).sendThrough(call -> free.thenCompose(any -> LeaderLink.inProcess(call)));
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<Long>> waiting = new ArrayList<>();
      for (int i = 0; i < Calls.MAX_WAITING; i++) {
        waiting.add(threads.submit(() -> standby.applyAndWait(ADD, "b", LONG).result()));
      }
      await().atMost(LONG).until(() -> calls(standby).waiting() == Calls.MAX_WAITING);

      assertThatThrownBy(() -> standby.applyAndWait(ADD, "b", LONG))
          .isInstanceOf(BusyException.class);

      free.complete(true);
      for (Future<Long> call : waiting) {
        assertThat(call.get()).isPositive();
      }
      assertThat(count(standby, "b")).isEqualTo(Calls.MAX_WAITING);
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void aTokenThatComesAgainOpensAnotherSlot(@TempDir Path elsewhere) throws Exception {
    try (Instances wentBack = new Instances(elsewhere)) {
      assertThat(openedBy(instances.start(ADD))).isNotEqualTo(openedBy(wentBack.start(ADD)));
    }
  }

  private static String openedBy(LeaderElector leader) throws Exception {
    String id = leader.leader().orElseThrow().id();
    return LeaderLink.inProcess(
            new CallMessage(id, CallMessage.Verb.OPEN, "", 0, CallMessage.Request.NONE))
        .get()
        .text();
  }
}
