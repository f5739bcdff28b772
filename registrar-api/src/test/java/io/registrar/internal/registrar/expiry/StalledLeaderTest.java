package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.BusyException;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryEdit;
import io.registrar.UnreachableException;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A real writer reports its stalls as the simulation takes for granted. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class StalledLeaderTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration KEPT = Duration.ofSeconds(4);
  private static final RecordType<Lease> TYPE =
      RecordType.json("lease", Lease.class, Lease::id)
          .expiring(it -> Optional.of(it.renewed()), KEPT)
          .withGrace(KEPT.multipliedBy(2));

  /** Expiry's own operations take places in the queue too, at any moment. */
  private static final int CAPACITY = 8;

  record Lease(String id, Instant renewed) {}

  private final SharedMemory memory = new SharedMemory();
  private final SettableClock clock = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
  @AutoClose private Registrar registrar;

  @BeforeEach
  void leadBeyondTheFirstGrace() throws Exception {
    var options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(TYPE));
    registrar =
        Registrar.recover(
            memory.open(), options.trustedClock(clock).queueCapacity(CAPACITY).build());
    clock.advance(TYPE.grace());
    renew();
  }

  @Test
  void aStorageOutOfReachBeginsTheGraceAnew() throws Exception {
    memory.cutOff();
    assertThatThrownBy(this::renew).isInstanceOf(UnreachableException.class);
    clock.advance(Duration.ofMinutes(1));
    long before = registrar.registry().version();
    memory.reconnect();
    await("a commit that nobody has asked for")
        .atMost(LONG)
        .until(() -> registrar.registry().version() > before);
    assertKeptForOneGrace();
  }

  @Test
  void aBlockedOperationBeginsTheGraceAnew() throws Exception {
    registrar.applyAndWait(edit -> block()).result();
    assertKeptForOneGrace();
  }

  @Test
  void aBlockedCallbackBeginsTheGraceAnew() {
    CompletableFuture<Boolean> attached = new CompletableFuture<>();
    var blocked = registrar.apply(edit -> attached.join()).thenRun(this::block);
    attached.complete(true);
    await().atMost(LONG).until(blocked::isDone);
    assertKeptForOneGrace();
  }

  /** A wait counts only if both the real clock and the trusted one show it. */
  private boolean block() {
    Instant end = clock.instant().plusSeconds(3);
    while (clock.instant().isBefore(end)) {
      LockSupport.parkNanos(20_000_000);
      clock.advance(Duration.ofMillis(20));
    }
    return true;
  }

  @Test
  void aFailureThatNobodyRepeatsCountsForNothing() throws Exception {
    for (int i = 0; i < 5; i++) {
      memory.cutOff();
      assertThatThrownBy(this::renew).isInstanceOf(UnreachableException.class);
      memory.reconnect();
      clock.advance(Duration.ofSeconds(1));
      registrar.applyAndWait(RegistryEdit::fencingToken).result();
    }
    LeadingRegistrar.of(registrar).onManualClock().run();
    assertThat(registrar.registry().count(TYPE)).isZero();
  }

  @Test
  void aFullQueueBeginsTheGraceAnew() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    CompletableFuture<Boolean> goOn = new CompletableFuture<>();
    registrar.apply(
        edit -> {
          running.countDown();
          return goOn.join();
        });
    running.await();
    var queued = registrar.apply(RegistryEdit::fencingToken);
    for (int i = 1; i < CAPACITY; i++) {
      registrar.apply(edit -> true);
    }
    assertThatThrownBy(this::renew).isInstanceOf(BusyException.class);
    clock.advance(Duration.ofMinutes(1));
    goOn.complete(true);
    queued.join();
    assertKeptForOneGrace();
  }

  private void assertKeptForOneGrace() {
    Runnable expire = LeadingRegistrar.of(registrar).onManualClock();
    expire.run();
    clock.advance(TYPE.grace().minusSeconds(1));
    expire.run();
    assertThat(registrar.registry().count(TYPE)).as("in the grace").isOne();
    clock.advance(Duration.ofSeconds(1));
    expire.run();
    assertThat(registrar.registry().count(TYPE)).as("after the grace").isZero();
  }

  private void renew() throws Exception {
    registrar
        .applyAndWait(
            edit -> {
              edit.put(TYPE, new Lease("a", edit.now()));
              edit.fencingToken(); // commits although the clock has not moved
              return true;
            })
        .result();
  }
}
