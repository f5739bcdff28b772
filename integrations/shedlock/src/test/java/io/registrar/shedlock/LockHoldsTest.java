package io.registrar.shedlock;

import static io.registrar.shedlock.LockContractTest.named;
import static io.registrar.shedlock.LockInstance.PATIENCE;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run holds the lead for as long as it holds its lock, and no longer. */
class LockHoldsTest {
  private static final Duration MINUTE = ofMinutes(1);

  private final SharedMemory memory = new SharedMemory();
  private final AtomicLong millis = new AtomicLong();
  @AutoClose private final LockInstance instance;
  private final Registrar term;

  enum Then {
    NEARLY_DUE,
    EXTENDED,
    ANOTHER_RELEASED,
    RELEASED,
    REFUSED_AND_RELEASED,
    DUE,
    NOT_EXTENDED
  }

  LockHoldsTest(@TempDir Path work) throws Exception {
    instance = new LockInstance(memory, work, millis, 0);
    term = instance.elector.awaitLead(PATIENCE);
    instance.look();
  }

  @ParameterizedTest
  @CsvSource({
    "NEARLY_DUE, true",
    "EXTENDED, true",
    "ANOTHER_RELEASED, true",
    "RELEASED, false",
    "REFUSED_AND_RELEASED, false",
    "DUE, false",
    "NOT_EXTENDED, false"
  })
  void aHandOverWaitsOnlyForALockThatIsHeld(Then then, boolean waits) throws Exception {
    SimpleLock lock = lock("a").orElseThrow();
    switch (then) {
      case NEARLY_DUE -> lookAt(59_999);
      case EXTENDED -> {
        lock.extend(ofMinutes(2), ZERO).orElseThrow();
        lookAt(119_999);
      }
      case ANOTHER_RELEASED -> lock("b").orElseThrow().unlock();
      case RELEASED -> lock.unlock();
      case REFUSED_AND_RELEASED -> {
        assertThat(lock("a")).isEmpty();
        lock.unlock();
      }
      case DUE -> lookAt(60_000);
      case NOT_EXTENDED -> {
        millis.set(60_000);
        assertThat(lock.extend(MINUTE, ZERO)).isEmpty();
      }
    }
    assertThat(outlastsAHandOver(term)).isEqualTo(waits);
  }

  @Test
  void theUpkeepCarriesAHoldIntoTheNextTerm() throws Exception {
    SimpleLock lock = lock("a").orElseThrow();
    memory.depose();
    assertThat(term.terminated()).succeedsWithin(PATIENCE);
    Registrar next = instance.elector.awaitLead(PATIENCE);
    instance.look();

    assertThat(outlastsAHandOver(next)).isTrue();
    lock.unlock();
    assertThat(instance.elector.registrar()).isNotEqualTo(Optional.of(next));
  }

  @Test
  void aProviderThatClosesGrantsNoMoreAndWaitsForItsRun() throws Exception {
    var locks = new RegistrarLockProvider(instance.elector);
    SimpleLock lock = locks.lock(named("a", ofDays(1), ZERO)).orElseThrow();
    var closed = new FutureTask<>(locks::close, true);
    Thread closing = new Thread(closed);
    closing.start();
    await()
        .pollInterval(ofMillis(1))
        .atMost(PATIENCE)
        .until(() -> closed.isDone() || closing.getState() == Thread.State.TIMED_WAITING);

    assertThat(locks.lock(named("b", MINUTE, ZERO))).isEmpty();
    assertThat(closed).isNotDone();
    lock.unlock();
    assertThat(closed).succeedsWithin(PATIENCE);
  }

  @Test
  void aRunThatWasWaitedForInVainIsNotWaitedForAgain() {
    var runs = new RunningLocks(instance.elector);
    runs.begin().orElseThrow();
    assertThat(runs.close(ZERO)).isFalse();
    assertThat(outlastsAHandOver(term)).isFalse();
  }

  @Test
  void anInterruptedRequestGetsNoLock() {
    var goOn = new CompletableFuture<Boolean>();
    term.apply(edit -> goOn.join());
    Thread.currentThread().interrupt();
    Optional<SimpleLock> lock = lock("a");
    goOn.complete(true);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(lock).isEmpty();
  }

  private boolean outlastsAHandOver(Registrar current) {
    instance.elector.handOver();
    return instance.elector.registrar().equals(Optional.of(current));
  }

  private Optional<SimpleLock> lock(String name) {
    return instance.lock(name, MINUTE, ZERO);
  }

  private void lookAt(long moment) throws Exception {
    millis.set(moment);
    instance.look();
  }
}
