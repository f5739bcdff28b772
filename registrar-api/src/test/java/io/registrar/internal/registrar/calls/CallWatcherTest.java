package io.registrar.internal.registrar.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The watcher without its timer, as a standby's rehearsal has it: without any limit. */
class CallWatcherTest {
  private final ForeignCalls calls = new ForeignCalls();
  private long now;

  @Test
  void aCallIsBlockedAfterFiveSecondsAndUntilItReturns() {
    try (CallSlot call = calls.enter(CallSite.OPERATION, Duration.ZERO)) {
      look(50, 100);
      assertThat(calls.watcher.warnings()).isEmpty();
      look(1, 100);
      assertThat(calls.watcher.warnings()).singleElement().asString().contains("an operation");
    }
    assertThat(calls.watcher.warnings()).isEmpty();
  }

  @Test
  void aPauseOfTheProcessBlocksNothing() {
    try (CallSlot call = calls.enter(CallSite.STORAGE, Duration.ofSeconds(1))) {
      look(3, 60_000);
      assertThat(calls.watcher.blocked()).isEmpty();
    }
  }

  @Test
  void callsInARowDoNotAddUp() {
    try (CallSlot slot = calls.slot()) {
      for (int call = 0; call < 10; call++) {
        slot.enter(CallSite.CALLBACK);
        look(11, 100);
        assertThat(slot.lastedMillis()).isEqualTo(1_000);
      }
    }
  }

  @Test
  void aLimitBelowASecondCountsAsASecond() {
    Duration brief = Duration.ofMillis(300);
    var limits = new CallVerdict.Limits(brief, Optional.of(brief));
    CallWatcher watcher = new CallWatcher(limits, () -> CallVerdict.Stage.TERM);
    try (CallSlot slot = new ForeignCalls(watcher).awaitedSlot()) {
      slot.enter(CallSite.OPERATION);
      watcher.look(0);
      watcher.look(TimeUnit.SECONDS.toNanos(60)); // a pause, which counts as half a second
      assertThat(slot.overdue()).isNull();
      assertThat(watcher.outOfOrder()).isEmpty();
      watcher.look(TimeUnit.MILLISECONDS.toNanos(60_500));
      assertThat(slot.overdue()).isNotNull();
    }
  }

  private void look(int times, long millisApart) {
    for (int i = 0; i < times; i++) {
      now += TimeUnit.MILLISECONDS.toNanos(millisApart);
      calls.watcher.look(now);
    }
  }
}
