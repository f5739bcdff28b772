package io.registrar.internal.elector.candidacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** A repair that was reported as not done never runs, and one that runs is not reported so. */
class PendingRepairTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final PendingRepair repair = new PendingRepair();
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void anElectionThatIsWonTooLateRunsNothing() {
    assertThatThrownBy(() -> ask(Duration.ZERO)).isInstanceOf(UnavailableException.class);
    repair.perform(PendingRepairTest::recover);
    assertThat(runs).hasValue(0);
  }

  @Test
  void aRepairWhoseCallerHasLeftRunsNothing() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> ask(LONG)).isInstanceOf(InterruptedException.class);
    repair.perform(PendingRepairTest::recover);
    assertThat(runs).hasValue(0);
  }

  @Test
  void aSecondRepairIsRefusedAndTheFirstRunsOnce() throws Exception {
    FutureTask<Outcome<Integer>> first = aside(LONG);
    await().pollDelay(Duration.ZERO).atMost(LONG).until(repair::isAsked);
    assertThatThrownBy(() -> ask(Duration.ZERO)).hasMessageContaining("another repair");
    repair.perform(
        () -> {
          repair.perform(PendingRepairTest::recover);
          return recover();
        });
    assertThat(first.get(1, TimeUnit.MINUTES).result()).isEqualTo(1);
    assertThat(runs).hasValue(1);
  }

  @Test
  void aRepairThatHasBegunIsAwaitedBeyondTheTimeForTheElection() throws Exception {
    // On a busy machine, the time can be up before the repair has begun.
    for (Duration election = Duration.ofMillis(20); ; election = election.multipliedBy(2)) {
      FutureTask<Outcome<Integer>> asked = aside(election);
      while (!repair.isAsked() && !asked.isDone()) {
        Thread.yield();
      }
      long beyond = election.multipliedBy(5).toNanos();
      repair.perform(
          () -> {
            LockSupport.parkNanos(beyond);
            return recover();
          });
      if (runs.get() > 0) {
        assertThat(asked.get(1, TimeUnit.MINUTES).result()).isEqualTo(1);
        return;
      }
      assertThat(election).isLessThan(LONG);
    }
  }

  private FutureTask<Outcome<Integer>> aside(Duration election) {
    FutureTask<Outcome<Integer>> task = new FutureTask<>(() -> ask(election));
    new Thread(task, "repair").start();
    return task;
  }

  private Outcome<Integer> ask(Duration election) throws Exception {
    return repair.run(edit -> runs.incrementAndGet(), Principal.MASTER, election);
  }

  private static Registrar recover() throws RecoveryException {
    return Registrar.recover(
        new InMemoryStorage(), RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build());
  }
}
