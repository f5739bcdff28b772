package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.edit.Drafts;
import io.registrar.internal.registrar.time.TermClock;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.testing.SettableClock;
import io.registrar.testing.TestRegistrar;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimerTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);

  record Timer(String id, Instant at) {}

  private static final RecordType<Timer> PLAIN = RecordType.json("timer", Timer.class, Timer::id);
  private static final RecordType<Timer> FIRED = RecordType.json("fired", Timer.class, Timer::id);
  private static final RecordType<Timer> TIMERS = PLAIN.dueAt(TimerTest::time, TimerTest::fire);

  private static Optional<Instant> time(Timer timer) {
    return Optional.of(timer.at());
  }

  private static Operation<Boolean> fire(Timer timer) {
    return edit -> {
      edit.put(FIRED, new Timer(edit.count(FIRED) + timer.id(), edit.now()));
      return true;
    };
  }

  private static Operation<Boolean> set(RecordType<Timer> type, String id, Instant at) {
    return edit -> {
      edit.put(type, new Timer(id, at));
      return true;
    };
  }

  @Test
  void itFiresOnceAtItsVeryTime() {
    try (TestRegistrar test = TestRegistrar.of(TIMERS, FIRED)) {
      test.apply(set(TIMERS, "a", START.plus(HOUR)));
      test.apply(set(TIMERS, "max", Instant.MAX));
      test.apply(set(TIMERS, "min", Instant.MIN));
      test.clock().advance(HOUR.minusMillis(1));
      assertThat(test.registry().all(FIRED).map(Timer::id)).containsExactly("0min");
      test.failOver();
      test.clock().advance(Duration.ofMillis(1));
      assertThat(test.registry().get(FIRED, "1a")).map(Timer::at).contains(START.plus(HOUR));
      test.failOver();
      test.clock().advance(HOUR);
      assertThat(test.registry().count(FIRED)).isEqualTo(2);
    }
  }

  @Test
  void itRepeatsAndOneLongAdvanceIsAnOutage() {
    RecordType<Timer> hourly =
        PLAIN.dueAt(
            TimerTest::time,
            it ->
                edit -> {
                  edit.put(PLAIN, new Timer(it.id(), edit.now().plus(HOUR)));
                  return fire(it).perform(edit);
                });
    try (TestRegistrar test = TestRegistrar.of(hourly, FIRED)) {
      test.apply(set(hourly, "a", START.plus(HOUR)));
      List.of(1, 1, 10).forEach(hours -> test.clock().advance(Duration.ofHours(hours)));
      assertThat(test.registry().all(FIRED).map(it -> Duration.between(START, it.at()).toHours()))
          .containsExactly(1L, 2L, 12L);
    }
  }

  @Test
  void oneThatRefusesOrKeepsItsTimeIsOvertakenAndTriedAgain() {
    AtomicInteger tries = new AtomicInteger();
    RecordType<Timer> type =
        PLAIN.dueAt(
            TimerTest::time,
            it ->
                switch (it.id()) {
                  case "same" -> set(PLAIN, it.id(), it.at());
                  case "refuses" ->
                      edit -> {
                        tries.incrementAndGet();
                        throw new Refusal(Refusal.Cause.CONFLICT, "not yet");
                      };
                  default -> fire(it);
                });
    try (TestRegistrar test = TestRegistrar.of(type, FIRED)) {
      test.apply(set(type, "refuses", START.plusSeconds(1)));
      test.apply(set(type, "same", START.plusSeconds(1)));
      test.apply(set(type, "later", START.plusSeconds(2)));
      for (int minutes = 1; minutes <= 12; minutes++) {
        test.clock().advance(Duration.ofMinutes(1));
        assertThat(tries).hasValue(minutes);
      }
      assertThat(test.registry().all(type).map(Timer::id)).containsExactly("refuses", "same");
    }
  }

  @Test
  void itWaitsForANewerLeaderUnlessAnOlderOneExpiresIt() {
    try (TestRegistrar test = TestRegistrar.of(TIMERS, FIRED)) {
      test.apply(set(TIMERS, "a", START.plus(HOUR)));
      test.failOverTo(List.of(), PLAIN);
      test.clock().advance(HOUR);
      test.failOverTo(List.of());
      test.clock().advance(HOUR);
      test.failOverTo(List.of(), TIMERS, FIRED);
      test.clock().advance(HOUR);
      assertThat(test.registry().count(FIRED)).isOne();

      test.apply(set(TIMERS, "lost", test.clock().instant().plus(HOUR)));
      test.failOverTo(List.of(), PLAIN.expiring(TimerTest::time, HOUR), FIRED);
      assertThatThrownBy(() -> test.apply(set(TIMERS, "b", START)))
          .hasStackTraceContaining("never fall due");
      test.clock().advance(Duration.ofDays(1));
      assertThat(test.registry().count(PLAIN)).isZero();
      assertThat(test.registry().count(FIRED)).isOne();
    }
  }

  @Test
  void itFiresEarlyUnderALeaderThatStartsWithItsOnlyClockAhead() throws Exception {
    var options =
        RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(TIMERS, FIRED));
    try (InMemoryStorage storage = new InMemoryStorage()) {
      try (Registrar first = Registrar.recover(storage, options.build())) {
        first.applyAndWait(set(TIMERS, "a", Instant.now().plus(HOUR))).result();
      }
      options.clock(Clock.offset(Clock.systemUTC(), Duration.ofDays(1)));
      try (Registrar ahead = Registrar.recover(storage, options.build())) {
        await().until(() -> ahead.registry().count(FIRED) == 1);
      }
    }
  }

  @Test
  void aFailedMigrationLeavesTheFormerVersionToReturnTo() {
    Migration failing =
        Migration.of(1, "rename")
            .convert(
                PLAIN,
                FIRED,
                it -> {
                  throw new IllegalStateException("a fault of the application");
                });
    try (TestRegistrar test = TestRegistrar.of(PLAIN)) {
      test.apply(set(PLAIN, "a", START));
      assertThatThrownBy(() -> test.failOverTo(List.of(failing), FIRED))
          .isInstanceOf(AssertionError.class);
      test.failOver();
      assertThat(test.registry().count(PLAIN)).isOne();
      test.failOverTo(List.of(Migration.of(1, "rename").convert(PLAIN, FIRED, it -> it)), FIRED);
      assertThat(test.registry().all(FIRED)).containsExactly(new Timer("a", START));
    }
  }

  @Test
  void aTypeHasOneTimeAndOneOperation() {
    List<Runnable> mistakes =
        List.of(
            () -> PLAIN.expiring(TimerTest::time, HOUR).dueAt(TimerTest::time, TimerTest::fire),
            () -> TIMERS.expiring(TimerTest::time, HOUR),
            () -> TIMERS.dueAt(TimerTest::time, TimerTest::fire),
            () -> TIMERS.onExpiry(TimerTest::fire),
            () -> TIMERS.withGrace(HOUR));
    mistakes.forEach(
        it -> assertThatIllegalStateException().isThrownBy(it::run).withMessageContaining("dueAt"));
  }

  @Test
  void afterATakeoverTimersFallDueByTimeAndNotById() {
    Records records = Records.EMPTY;
    for (int i = 0; i < 45_000; i++) {
      records = records.with(PLAIN, new Timer("t" + (100_000 + i), START.minusSeconds(i)));
    }
    ExpiryQueue<Timer> queue = queueBy(TermClock.trusting(new SettableClock(START)));
    List<Instant> order = new ArrayList<>();
    do {
      queue.catchUp(records);
      for (ExpiryQueue.Stamped one : queue.due(45_000)) {
        order.add(one.stamp());
        queue.settle(one);
      }
    } while (queue.isReading());
    assertThat(order).hasSize(45_000).isSorted();
  }

  @Test
  void itStaysIfTheClockIsSteppedBackAfterItWasFoundDue() throws Refusal {
    TermClock clock = TermClock.trusting(new SettableClock(START));
    Records records = Records.EMPTY.with(PLAIN, new Timer("a", START));
    ExpiryQueue<Timer> queue = queueBy(clock);
    queue.catchUp(records);
    var removal = new Removal<>(queue, queue.due(1), 0, new CompletableFuture<>());
    Instant before = START.minusMillis(1);
    assertThat(removal.perform(Drafts.of(records, Principal.MASTER, before, clock.ages())))
        .isZero();
    assertThat(removal.perform(Drafts.of(records, Principal.MASTER, START, clock.ages()))).isOne();
  }

  private static ExpiryQueue<Timer> queueBy(TermClock clock) {
    return new ExpiryQueue<>(
        new ExpiryRule<>(PLAIN, TimerTest::time, any -> Duration.ZERO, Optional.empty()),
        clock,
        new Stalls(List.of(), clock, System::nanoTime, () -> 0),
        new ForeignCalls());
  }
}
