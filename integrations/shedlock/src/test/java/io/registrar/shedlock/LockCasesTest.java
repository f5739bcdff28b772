package io.registrar.shedlock;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.record.RecordType;
import io.registrar.shedlock.LockInstance.Fate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the schedules of {@link LockRulesTest} do not reach. */
class LockCasesTest {
  private static final Duration MINUTE = ofMinutes(1);

  @AutoClose private final LockPair pair;

  LockCasesTest(@TempDir Path work) {
    pair = new LockPair(work);
  }

  private Optional<SimpleLock> lock(String name) {
    return pair.leader().lock(name, MINUTE, ZERO);
  }

  @Test
  void processesThatEachLiveForASecondAddUpTheirTime() throws Exception {
    pair.leader().lock("a", ofSeconds(10), ZERO).orElseThrow();
    for (int life = 1; life <= 10; life++) {
      pair.restart(pair.instances);
      pair.leader().look();
      pair.pass(1_000);
      pair.leader().look();
      assertThat(pair.leader().records()).isEqualTo(life < 10 ? 1 : 0);
    }
  }

  @Test
  void aLongLockCostsOneCommitAMinuteAndARestartLosesNoMore() throws Exception {
    pair.pass(3_600_000);
    pair.leader().lock("a", ofMinutes(10), ZERO).orElseThrow();
    Registrar term = pair.leader().elector.registrar().orElseThrow();
    long before = term.registry().version();
    for (int second = 0; second < 330; second++) {
      pair.pass(1_000);
      pair.leader().look();
    }
    assertThat(term.registry().version() - before).isEqualTo(5);
    assertThat(term.registry().get(StoredLock.TYPE, "a").orElseThrow().millisLeft())
        .isEqualTo(300_000);
  }

  /** A method is due each minute, and all instances are down for ten seconds between two runs. */
  @ParameterizedTest
  @CsvSource({"50, 45, true", "50, 4, true", "60, 4, true", "61, 45, false", "61, 4, false"})
  void aRestartNeitherProlongsNorShortensAReleasedLock(int atLeast, int stop, boolean nextRuns)
      throws Exception {
    pair.pass(3_600_000);
    pair.leader().lock("a", ofMinutes(10), ofSeconds(atLeast)).orElseThrow().unlock();
    pair.pass(stop * 1_000L);
    pair.leader().look();
    pair.restart(pair.instances);
    pair.pass(10_000); // the new processes have not read the record yet
    pair.leader().look();
    pair.pass((50 - stop) * 1_000L);
    assertThat(lock("a").isPresent()).isEqualTo(nextRuns);
  }

  @Test
  void aGrantOrAnExtensionThatArrivesAfterItsEndIsNone() {
    pair.leader().nextCommit.set(Fate.ANSWERED_A_MINUTE_LATE);
    assertThat(lock("a")).isEmpty();
    SimpleLock lock = lock("a").orElseThrow();
    pair.leader().nextCommit.set(Fate.ANSWERED_A_MINUTE_LATE);
    assertThat(lock.extend(MINUTE, ZERO)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"STORED_WITHOUT_ANSWER", "LOST_WITHOUT_ANSWER"})
  void anExtensionWithAnUnknownOutcomeFailsAndFreesNothing(Fate fate) {
    SimpleLock lock = lock("a").orElseThrow();
    LockInstance holder = pair.leader();
    Registrar term = holder.elector.registrar().orElseThrow();
    holder.nextCommit.set(fate);
    assertThat(lock.extend(ofMinutes(2), ZERO)).isEmpty();
    pair.awaitSuccessorOf(term);
    pair.pass(59_999);
    assertThat(lock("a")).isEmpty();
    pair.failOver();
    assertThat(lock("a")).isEmpty();
  }

  @Test
  void anInterruptedRunReleasesItsLock() {
    SimpleLock lock = lock("a").orElseThrow();
    Thread.currentThread().interrupt();
    lock.unlock();
    assertThat(Thread.interrupted()).isTrue();
    await().atMost(LockInstance.PATIENCE).until(() -> pair.leader().records() == 0);
  }

  @Test
  void everyNameHasALockOfItsOwn() {
    String longName = "x".repeat(100_000);
    List<String> names =
        List.of(
            "a",
            "A",
            "a ",
            " ",
            "a/b",
            "..",
            "\0",
            "a\nb",
            "\ud800",
            "\ud801",
            "?",
            "\u00e9",
            "e\u0301",
            "😀".repeat(128),
            "😀".repeat(129),
            longName,
            longName + "y",
            StoredLock.idOf(longName));
    names.forEach(name -> assertThat(lock(name)).isPresent());
    names.forEach(name -> assertThat(lock(name)).isEmpty());
  }

  @Test
  void aLockForAgesDoesNotOverflow() throws Exception {
    pair.leader().lock("a", ofDays(1_000_000), ofDays(1_000_000)).orElseThrow().unlock();
    pair.restart(pair.instances);
    pair.leader().look();
    pair.pass(ofDays(3_650).toMillis());
    assertThat(lock("a")).isEmpty();
  }

  @Test
  void abandonedLocksGoThoughAnotherCannotBeRead() throws Exception {
    record Broken(String id, String millisLeft) {}
    var type = RecordType.json(StoredLock.TYPE.kind(), Broken.class, Broken::id);
    pair.leader()
        .elector
        .registrar()
        .orElseThrow()
        .applyAndWait(
            edit -> {
              edit.put(type, new Broken("broken", "long"));
              return true;
            })
        .result();
    pair.restart(pair.instances);
    IntStream.range(0, 250).forEach(number -> lock("order-" + number).orElseThrow());
    pair.pass(60_000);
    pair.leader().look();
    assertThat(pair.leader().records()).isOne();
    assertThat(lock("broken")).isEmpty();
  }
}
