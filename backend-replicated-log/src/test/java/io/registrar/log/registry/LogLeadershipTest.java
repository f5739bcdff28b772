package io.registrar.log.registry;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.port.LogMember;
import io.registrar.spi.Candidate;
import io.registrar.spi.support.Deadline;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A lease ends for its master by the clock, even if the replica's thread never says so. */
@Timeout(120)
class LogLeadershipTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Candidate ONE = new Candidate("one", "http://one");
  private static final long LEASE = 7;

  @AutoClose
  private final LeaderAnnouncer announcer =
      new LeaderAnnouncer(LONG, LONG, List::of, (to, note) -> {});

  private final AtomicInteger ends = new AtomicInteger();
  private final LogLeadership leadership =
      new LogLeadership(LEASE, silentLog(), announcer, ONE, ends::incrementAndGet);
  private volatile Deadline valid = Deadline.after(Duration.ofDays(1));

  @Test
  void aQuestionReadsTheClock() throws Exception {
    leadership.begin();
    assertThat(leadership.awaitEnd(ZERO)).isFalse();
    valid = Deadline.after(ZERO);
    assertThat(leadership.awaitEnd(ZERO)).isTrue();
    assertThat(announcer.leader(Deadline.after(ZERO))).isEmpty();

    // The end frees the turn to campaign, which only one candidate may get.
    leadership.lost();
    assertThat(ends).hasValue(1);
  }

  @Test
  void aWaiterWakesAtTheEnd() throws Exception {
    valid = Deadline.after(Duration.ofMillis(100));
    Deadline wait = Deadline.after(LONG);
    assertThat(leadership.awaitEnd(LONG)).isTrue();
    assertThat(wait.hasPassed()).as("the waiter slept through the end").isFalse();
  }

  private LogMember silentLog() {
    return (LogMember)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {LogMember.class},
            (proxy, method, arguments) -> {
              assertThat(method.getName()).isEqualTo("leaseNanosLeft");
              assertThat(arguments).containsExactly(LEASE);
              return valid.leftNanos();
            });
  }
}
