package io.registrar.internal.elector.candidacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.elector.candidacy.HoldBackLog.Reason;
import io.registrar.internal.elector.term.PauseDetector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Election;
import io.registrar.spi.Succession;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** When a standby leaves the election to another, and for how long. */
class HoldBackTest {
  private static final Duration MOST = Duration.ofSeconds(5);

  private final PauseDetector pauses = new PauseDetector(0);
  private boolean resigned;
  private final Election telling =
      (Election)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Election.class, Succession.class},
              (proxy, method, arguments) ->
                  method.getName().equals("succession") ? Optional.of(proxy) : (Object) resigned);

  @Test
  void aBusyStandbyWaitsForALapsedLeaderButNotForOneThatResigned() {
    HoldBack holdBack = new HoldBack(telling, () -> false, pauses, MOST, 0);
    assertThat(holdBack.reason(busyAt(500))).contains(Reason.BUSY);
    resigned = true;
    assertThat(holdBack.reason(busyAt(1_000))).isEmpty();
    resigned = false;
    for (int millis = 1_500; millis < 5_000; millis += 500) {
      busyAt(millis);
    }
    assertThat(holdBack.reason(busyAt(5_000))).as("the time to regain the lease is over").isEmpty();
  }

  @Test
  void itDoesNotWaitWhereAResignationCannotBeToldFromALapse() throws Exception {
    Election election = new SharedMemory().open().election();
    assertThat(new HoldBack(election, () -> false, pauses, MOST, 0).reason(busyAt(500))).isEmpty();
  }

  @Test
  void oneThatWouldRefuseGivesOthersAHeadStart() {
    HoldBack holdBack = new HoldBack(telling, () -> true, pauses, Duration.ZERO, 0);
    assertThat(holdBack.reason(0)).as("alone, it stops with its reason at once").isEmpty();
    holdBack.anotherLeads(0);
    assertThat(holdBack.reason(TimeUnit.SECONDS.toNanos(4))).contains(Reason.TAKEOVER_IN_DOUBT);
    assertThat(holdBack.reason(TimeUnit.SECONDS.toNanos(5))).isEmpty();
  }

  private long busyAt(long millis) {
    long now = TimeUnit.MILLISECONDS.toNanos(millis);
    pauses.woken(now);
    return now;
  }
}
