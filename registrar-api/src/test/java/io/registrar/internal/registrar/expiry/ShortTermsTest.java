package io.registrar.internal.registrar.expiry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.time.TimeLedger;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import io.registrar.testing.SettableClock;
import io.registrar.testing.TestRegistrar;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Real registrars hand on their measured time as the simulation takes for granted. */
@Execution(ExecutionMode.CONCURRENT)
class ShortTermsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration KEPT = Duration.ofSeconds(3);
  private static final RecordType<Session> TYPE =
      RecordType.json("session", Session.class, Session::id)
          .expiring(it -> Optional.of(it.at()), KEPT);
  private static final Operation<Boolean> PUT =
      edit -> {
        edit.put(TYPE, new Session("a", edit.now()));
        return true;
      };

  record Session(String id, Instant at) {}

  private final InMemoryStorage storage = new InMemoryStorage();

  private static RegistrarOptions.Builder options(RecordType<?>... types) {
    return RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(types));
  }

  private Registrar lead(RegistrarOptions.Builder options) throws Exception {
    return Registrar.recover(storage, options.build());
  }

  @Test
  @Tag("slow")
  void aRecordGoesAfterManyTermsThatAreShorterThanItsRetention() throws Exception {
    long written = System.nanoTime();
    try (Registrar first = lead(options(TYPE))) {
      first.applyAndWait(PUT).result();
    }
    // Each poll is one term, and each term lasts as long as the pause between two polls.
    Registrar[] leader = {lead(options(TYPE))};
    await()
        .atMost(LONG)
        .pollInterval(KEPT.dividedBy(5))
        .until(
            () -> {
              leader[0].close();
              leader[0] = lead(options(TYPE));
              return leader[0].registry().count(TYPE) == 0;
            });
    assertThat(Duration.ofNanos(System.nanoTime() - written)).isGreaterThan(KEPT);
    await().atMost(LONG).until(() -> !TimeLedger.isIn(leader[0].registry().records()));
    leader[0].close();
  }

  @Test
  @Tag("slow")
  void theFirstOperationAfterAStopFindsNoRecordThatHasRunOut() throws Exception {
    try (Registrar first = lead(options(TYPE))) {
      first.applyAndWait(PUT).result();
    }
    Deadline stop = Deadline.after(KEPT.plusSeconds(5));
    await().atMost(LONG).until(stop::hasPassed);

    try (Registrar next = lead(options(TYPE))) {
      assertThat(next.applyAndWait(edit -> edit.get(TYPE, "a")).result()).isEmpty();
    }
  }

  @Test
  void theLastSaveGetsLessThanTheStoreTimeout() throws Exception {
    Deque<Duration> timeouts = new ConcurrentLinkedDeque<>();
    Storage watched =
        new ForwardingStorage(storage) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            return new ForwardingSession(super.acquire(owner, floor, timeout)) {
              @Override
              public long commit(Batch batch, Duration limit) throws StorageException {
                timeouts.add(limit);
                return super.commit(batch, limit);
              }
            };
          }
        };
    RecordType<Session> daily = TYPE.expiring(it -> Optional.of(it.at()), Duration.ofDays(1));
    try (Registrar first = lead(options(daily))) {
      first.applyAndWait(PUT).result();
    }
    // A term that has saved a moment before its end does not save again.
    Registrar[] leader = {Registrar.recover(watched, options(daily).build())};
    await()
        .atMost(LONG)
        .pollInterval(Duration.ofMillis(300))
        .until(
            () -> {
              leader[0].close();
              leader[0] = Registrar.recover(watched, options(daily).build());
              return timeouts.contains(Duration.ofSeconds(2));
            });
    assertThat(timeouts.getFirst()).isEqualTo(options().build().storeTimeout());
    leader[0].close();
  }

  @Test
  void anOperationThatBlocksEndsOneTermOfItsProcessAndNoMore() throws Exception {
    CompletableFuture<Boolean> goOn = new CompletableFuture<>();
    RecordType<Session> type = TYPE.onExpiry(session -> edit -> goOn.join());
    SettableClock clock = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
    var limited = options(type).trustedClock(clock).operationLimit(Duration.ofSeconds(1));
    try (Registrar first = lead(limited)) {
      first
          .applyAndWait(
              edit -> {
                edit.put(type, new Session("a", edit.now()));
                edit.put(type, new Session("b", edit.now()));
                return true;
              })
          .result();
      clock.advance(KEPT.multipliedBy(2));
      await().atMost(LONG).until(first::hasTerminated);
      try (Registrar second = lead(limited)) {
        await()
            .atMost(LONG)
            .until(
                () ->
                    LeadingRegistrar.of(second).overdue().stream()
                        .anyMatch(
                            it -> it.why() == Overdue.Why.REMOVAL_FAILS && it.records() == 2));
        assertThat(second.hasTerminated()).isFalse();
        assertAnotherTypeExpires();
      }
    } finally {
      goOn.complete(true);
    }
  }

  private static void assertAnotherTypeExpires() {
    RecordType<SimulatedClients.Stamped> type =
        SimulatedClients.expiring("other", 1).onExpiry(any -> edit -> true);
    try (TestRegistrar registry = TestRegistrar.of(type)) {
      registry.apply(
          edit -> {
            edit.put(type, new SimulatedClients.Stamped("a", edit.now()));
            return true;
          });
      registry.clock().advance(Duration.ofSeconds(2));
      assertThat(registry.registry().count(type)).isZero();
    }
  }

  @Test
  void theDoubtsOutliveTermsThatKnowNoTypeOrTrustTheirClock() throws Exception {
    RecordType<Session> daily = TYPE.expiring(it -> Optional.of(it.at()), Duration.ofDays(1));
    try (Registrar first = lead(options(daily))) {
      first.applyAndWait(PUT).result();
    }
    try (Registrar tool = lead(options())) {
      LeadingRegistrar.of(tool).onManualClock().run();
      assertThat(TimeLedger.isIn(tool.registry().records())).isTrue();
    }
    lead(options(daily).trustedClock(Clock.systemUTC())).close();
    try (Registrar next = lead(options(daily))) {
      assertThat(next.registry().records().bytes(TimeLedger.KEY).orElseThrow())
          .asString(UTF_8)
          .contains("UNCHECKED");
      assertThat(next.ages().oldBefore(Duration.ofMillis(1_000_000))).isEqualTo(Instant.MIN);
    }
  }

  @Test
  void aLedgerThatCannotBeReadRefusesNoOperation() throws Exception {
    var damaged = new StoredRecord(TimeLedger.KEY, "nonsense".getBytes(UTF_8));
    try (Registrar registrar = lead(options(TYPE))) {
      registrar.applyAndWait(PUT).result();
      registrar
          .applyAndWait(
              edit -> {
                ((Draft) edit).putStored(damaged);
                return true;
              },
              Principal.MASTER)
          .result();
      assertThat(
              new String(registrar.registry().records().bytes(TimeLedger.KEY).orElseThrow(), UTF_8))
          .contains("stretches");
    }
  }

  @Test
  void theWaitForASecondClockShows() throws Exception {
    RecordType<Session> daily = TYPE.expiring(it -> Optional.of(it.at()), Duration.ofDays(1));
    SettableClock clock = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
    try (Registrar first = lead(options(daily).clock(clock))) {
      first.applyAndWait(PUT).result();
    }
    clock.advance(Duration.ofDays(3));
    try (Registrar second = lead(options(daily).clock(clock))) {
      var expected = new Overdue("session", Overdue.Why.NO_SECOND_CLOCK, 1, Duration.ofDays(2));
      await()
          .atMost(LONG)
          .until(() -> LeadingRegistrar.of(second).overdue(), List.of(expected)::equals);
      second.ages().confirm(clock.instant());
      await().atMost(LONG).until(() -> second.registry().count(daily) == 0);
    }
  }

  @Test
  void aQueueThatCallersKeepFullDoesNotStarveExpiry() throws Exception {
    SettableClock clock = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
    try (Registrar registrar = lead(options(TYPE).trustedClock(clock).queueCapacity(1))) {
      registrar.applyAndWait(PUT).result();
      CountDownLatch running = new CountDownLatch(1);
      CompletableFuture<Boolean> goOn = new CompletableFuture<>();
      registrar.apply(
          edit -> {
            running.countDown();
            return goOn.join();
          });
      try {
        running.await();
        registrar.apply(edit -> true);
        clock.advance(KEPT.multipliedBy(2));
        await().atMost(LONG).until(() -> registrar.queued() == 2);
      } finally {
        goOn.complete(true);
      }
      await().atMost(LONG).until(() -> registrar.registry().count(TYPE) == 0);
    }
  }
}
