package io.registrar.jdbc.internal.election;

import static io.registrar.jdbc.LeaseSite.A;
import static io.registrar.jdbc.LeaseSite.B;
import static io.registrar.jdbc.LeaseSite.SOON;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.jdbc.LeaseSite;
import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.jdbc.StatementHooks;
import io.registrar.jdbc.internal.Sql;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rule 8.1 for a leader whose last answer is late, and which is then cut off. A slow machine cannot
 * fail a check here. It can cost the leader its lease too soon, and then a longer one is tried.
 */
@Tag("slow")
class LateAnswerTest {
  /** A leader renews three times in a lease, so the standby has waited for more than one. */
  private static final int LATE_RENEWAL = 4;

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aWinCountsFromItsRequest(Engine engine) throws Exception {
    show(engine, Sql.WIN_LEASE, 1);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aRenewalCountsFromItsRequest(Engine engine) throws Exception {
    show(engine, Sql.RENEW_LEASE, LATE_RENEWAL);
  }

  private static void show(Engine engine, Sql late, int number) throws Exception {
    for (int seconds = 1; seconds <= 32; seconds *= 2) {
      LeaseSite site = LeaseSite.of(engine);
      StatementHooks hooks = new StatementHooks();
      try (TcpProxy network = TcpProxy.to(site.address());
          Storage far = site.open(seconds + "secs", network.address(), hooks.provider());
          Storage near = site.open("600secs")) {
        Trial trial =
            new Trial(Duration.ofSeconds(seconds), hooks, network, new CompletableFuture<>());
        trial.delay(late, number);
        try {
          if (trial.hasUsedTheAnswer(far.election(), near.election())) {
            return;
          }
        } finally {
          network.heal();
        }
      }
    }
    throw new AssertionError("no leader has used its late answer, however long the lease");
  }

  /**
   * One leader and its standby.
   *
   * @param due the latest end of the lease that the late answer grants
   */
  private record Trial(
      Duration lease, StatementHooks hooks, TcpProxy network, CompletableFuture<Deadline> due) {
    void delay(Sql statement, int number) {
      hooks.beforeNext(
          statement, number > 1 ? () -> delay(statement, number - 1) : this::holdTheAnswer);
    }

    private void holdTheAnswer() {
      due.complete(Deadline.after(percent(90)));
      network.hold(Direction.TO_CLIENT);
      hooks.beforeNext(Sql.RENEW_LEASE, network::partition);
      CompletableFuture.delayedExecutor(percent(30).toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
          .execute(() -> network.release(Direction.TO_CLIENT));
    }

    boolean hasUsedTheAnswer(Election far, Election near) throws Exception {
      Leadership old;
      try {
        old = far.campaign(A, SOON).orElseThrow();
      } catch (UnavailableException tooBusyForSoShortALease) {
        return false;
      }
      if (((LeaseLeadership) old).leaseNumber() > 1) {
        return false; // the first win ran out before the campaign could collect it
      }
      FutureTask<Boolean> standby =
          new FutureTask<>(
              () -> {
                near.campaign(B, SOON.plus(lease.multipliedBy(3))).orElseThrow();
                return old.awaitEnd(ZERO);
              });
      Daemons.start("standby", standby);
      boolean ended = false;
      while (!due.isDone() && !ended && !standby.isDone()) {
        ended = old.awaitEnd(percent(5));
      }
      Deadline end = due.getNow(Deadline.after(ZERO));
      // Without the answer, the lease would end a third sooner.
      boolean used = !old.awaitEnd(end.left().minus(percent(30)));
      boolean endedInTime = old.awaitEnd(end.left());

      assertThat(standby.get()).as("the old lease had ended when the standby won").isTrue();
      assertThat(endedInTime).as("ended nine tenths of a lease after the request").isTrue();
      return used;
    }

    private Duration percent(int percent) {
      return lease.multipliedBy(percent).dividedBy(100);
    }
  }
}
