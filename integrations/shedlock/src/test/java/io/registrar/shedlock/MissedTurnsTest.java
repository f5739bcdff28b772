package io.registrar.shedlock;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.shedlock.internal.ScheduledTurn;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a schedule beside a twin with the rule of ShedLock's own table: whoever asks gets the lock
 * unless it is held. Each turn that the twin runs is run, or covered by a later run, and none runs
 * twice. {@code -Dtest.cases=N} runs more seeds.
 */
class MissedTurnsTest {
  private static final long PERIOD = 300_000;
  private static final long STEP = 5_000;

  private LockPair pair;
  private long atLeast;
  private final List<Long> runs = new ArrayList<>();

  /** By instance, what its scheduler has been given. It dies with its process. */
  private final Map<LockInstance, Queue<Method>> schedulers = new HashMap<>();

  private final class Method implements ScheduledTurn {
    private final LockInstance on;
    private final boolean cron;

    Method(LockInstance on, boolean cron) {
      this.on = on;
      this.cron = cron;
    }

    @Override
    public String name() {
      return cron ? "cron" : "delay";
    }

    @Override
    public boolean isShared() {
      return cron;
    }

    @Override
    public boolean isCronsCall() {
      return cron;
    }

    @Override
    public Optional<Instant> dueAfter(Instant moment) {
      return Optional.of(Instant.ofEpochMilli((moment.toEpochMilli() / PERIOD + 1) * PERIOD));
    }

    @Override
    public void repeat() {
      schedulers.computeIfAbsent(on, any -> new ArrayDeque<>()).add(this);
    }

    Optional<SimpleLock> begin() {
      ScheduledTurn.ASKING.set(this);
      Optional<SimpleLock> lock =
          on.lock("job", ofMillis(Math.max(atLeast, 30_000)), ofMillis(atLeast));
      lock.ifPresent(any -> runs.add(pair.now()));
      return lock;
    }

    void run() {
      begin().ifPresent(SimpleLock::unlock);
    }
  }

  @BeforeEach
  void start(@TempDir Path work) {
    pair = new LockPair(work);
  }

  @AfterEach
  void stop() {
    pair.close();
  }

  static IntStream seeds() {
    return IntStream.range(0, ThisRun.cases(6));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void eachTurnRunsOnce(int seed) throws Exception {
    Random random = new Random(seed);
    atLeast = List.of(0L, 5_000L, PERIOD - 10_000).get(seed % 3);
    TreeSet<Long> twin = new TreeSet<>();
    int excused = 0;
    turnAt(pair.instances); // the first mark
    twin.add(0L);
    for (int turn = 1; turn <= 25; turn++) {
      int event = random.nextInt(7);
      passUntil(turn * PERIOD - random.nextInt(1, 50) * STEP);
      switch (event) {
        case 0 -> pair.restart(List.of(pair.leader()));
        case 1 -> pair.restart(List.of(pair.standby()));
        case 2 -> { // all are stopped until the turn
          pair.pass(turn * PERIOD - pair.now());
          pair.restart(pair.instances);
        }
        default -> {}
      }
      passUntil(turn * PERIOD);
      if (isUnreleased()) {
        excused++;
        continue;
      }
      twin.add(pair.now());
      LockInstance leader = pair.leader();
      switch (random.nextInt(5)) {
        case 0 -> { // it has died, and nobody knows yet
          turnAt(List.of(pair.standby()));
          pair.pass(random.nextInt(8) * STEP);
          pair.replaceLeader();
        }
        case 1 -> { // it dies in mid-run
          assertThat(new Method(leader, true).begin()).isPresent();
          turnAt(List.of(pair.standby()));
          pair.replaceLeader();
        }
        case 2 -> {
          turnAt(List.of(pair.standby(), leader));
          pair.failOver();
        }
        default -> turnAt(pair.instances);
      }
      passUntil(turn * PERIOD + 50_000);
    }

    assertThat(runs.stream().map(twin::floor).toList()).containsExactlyElementsOf(twin);
    assertThat(excused).isLessThan(8);
  }

  /** A restart prolongs such a lock, which excuses the turns under it. */
  private boolean isUnreleased() {
    return pair.leader()
        .elector
        .registrar()
        .orElseThrow()
        .registry()
        .get(StoredLock.TYPE, "job")
        .filter(it -> it.rest() == null)
        .isPresent();
  }

  @Test
  void aMethodWithADelayRunsOnceAfterADeployment() throws Exception {
    new Method(pair.leader(), false).run();
    passUntil(60_000);

    for (LockInstance old : List.of(pair.standby(), pair.leader())) {
      pair.restart(List.of(old));
      new Method(pair.instances.get(1), false).run();
    }
    passUntil(120_000);
    pair.failOver();
    passUntil(180_000);

    assertThat(runs).hasSize(2);
  }

  @Test
  void severalMissedTurnsMakeOneRunAndAnOldOneNone() throws Exception {
    turnAt(pair.instances);
    for (int turn = 1; turn <= 3; turn++) {
      pair.pass(PERIOD);
      turnAt(List.of(pair.standby()));
    }
    pair.replaceLeader();
    passUntil(4 * PERIOD);
    assertThat(runs).hasSize(2);

    turnAt(List.of(pair.standby()));
    pair.pass(TurnRequest.LATEST.toMillis() + STEP);
    pair.replaceLeader();
    passUntil(pair.now() + 60_000);
    assertThat(runs).hasSize(2);
  }

  @Test
  void aTurnUnderAHeldLockIsNotMadeUp() throws Exception {
    atLeast = PERIOD - 10_000;
    pair.pass(60_000);
    turnAt(List.of(pair.leader()));
    passUntil(PERIOD);
    turnAt(pair.instances);
    pair.replaceLeader();
    passUntil(2 * PERIOD - STEP);

    assertThat(runs).containsExactly(60_000L);
  }

  @ParameterizedTest
  @CsvSource({"20000, 3", "-20000, 2"})
  void aLateRunCostsNoTurnThatAPunctualOneWouldHaveLeftFree(long spare, int expected)
      throws Exception {
    turnAt(pair.instances);
    pair.pass(PERIOD);
    turnAt(List.of(pair.standby()));
    pair.pass(PERIOD / 2);
    pair.replaceLeader();
    pair.leader().look();
    ScheduledTurn.ASKING.set(schedulers.get(pair.leader()).remove());
    SimpleLock late = pair.leader().lock("job", ofMillis(2 * PERIOD), ofMillis(0)).orElseThrow();
    runs.add(pair.now());
    long end = pair.now() + PERIOD - spare;

    passUntil(2 * PERIOD);
    turnAt(pair.instances);
    passUntil(end);
    late.unlock();
    passUntil(3 * PERIOD - STEP);

    assertThat(runs).hasSize(expected);
  }

  private void turnAt(List<LockInstance> instances) {
    instances.forEach(on -> new Method(on, true).run());
  }

  private void passUntil(long moment) throws Exception {
    while (pair.now() < moment) {
      pair.pass(STEP);
      for (LockInstance on : pair.instances) {
        on.look();
        Queue<Method> due = schedulers.getOrDefault(on, new ArrayDeque<>());
        while (!due.isEmpty()) {
          due.remove().run();
        }
      }
    }
  }
}
