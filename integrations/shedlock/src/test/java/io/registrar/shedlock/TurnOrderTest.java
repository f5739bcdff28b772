package io.registrar.shedlock;

import static io.registrar.shedlock.CronSchedulers.HANGS;
import static io.registrar.shedlock.CronSchedulers.STEP;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.shedlock.CronSchedulers.Cron;
import io.registrar.shedlock.CronSchedulers.Run;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs several methods beside a twin that is never without a leader, and so runs each once, when it
 * is due. {@code -Dtest.cases=N} runs more seeds.
 */
class TurnOrderTest {
  private static final long PERIOD = 600_000;

  private final Random random = new Random(0);
  private LockPair pair;
  private CronSchedulers schedulers;

  @BeforeEach
  void start(@TempDir Path work) {
    pair = new LockPair(work);
    schedulers = new CronSchedulers(pair, random);
  }

  @AfterEach
  void stop() {
    pair.close();
  }

  static IntStream seeds() {
    return IntStream.range(0, ThisRun.cases(12));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void turnsBeginInTheTwinsOrderAndOverlapNoMoreThanThere(int seed) throws Exception {
    random.setSeed(seed);
    List<Cron> twin = new ArrayList<>();
    long due = 0;
    for (int i = 0; i < 6; i++) {
      due += random.nextInt(1, 6) * STEP;
      twin.add(cron("step " + i, due, random.nextInt(6) == 0 ? HANGS : random.nextInt(5) * STEP));
    }
    pair.pass(PERIOD / 2);
    schedulers.ranBefore(twin);

    // The standby's scheduler is late, so it asks for the missed turns at once, in any order.
    List<Cron> missed = new ArrayList<>(twin.subList(0, random.nextInt(1, 7)));
    passTo(PERIOD + missed.get(missed.size() - 1).offset());
    Collections.shuffle(missed, random);
    missed.forEach(it -> schedulers.call(pair.standby(), it));
    pair.replaceLeader();
    schedulers.passUntil(PERIOD + 100_000, twin);

    List<Run> runs = schedulers.runs;
    assertThat(runs).map(Run::of).containsExactlyElementsOf(twin);
    for (int i = 1; i < runs.size(); i++) {
      Run before = runs.get(i - 1);
      long apart = twin.get(i).offset() - before.of().offset();
      assertThat(runs.get(i).began() - before.began())
          .isBetween(Math.min(apart, before.of().takes()), apart + STEP);
    }
  }

  @Test
  void aMethodWithAShortPeriodDoesNotWaitForAHungRun() throws Exception {
    Cron hung = cron("hung", 0, HANGS);
    Cron often = new Cron("often", "often", 30_000, 5_000, 0);
    missAndTakeOver(hung, often);

    schedulers.passUntil(PERIOD + 100_000, List.of(often));

    assertThat(beginningsOf(hung)).containsExactly(10_000L);
    assertThat(beginningsOf(often)).containsExactly(5_000L, 35_000L, 65_000L, 95_000L);
  }

  @Test
  void aPunctualTurnWaitsOnlyInTheFirstMinuteOfALead() throws Exception {
    Cron hung = cron("hung", 0, HANGS);
    Cron soon = cron("soon", 130_000, 0);
    Cron later = cron("later", 200_000, 0);
    missAndTakeOver(hung, soon, later);
    pair.pass(120_000);

    schedulers.passUntil(PERIOD + 210_000, List.of(soon, later));

    assertThat(beginningsOf(hung)).containsExactly(121_000L);
    assertThat(beginningsOf(soon)).containsExactly(181_000L);
    assertThat(beginningsOf(later)).containsExactly(200_000L);
  }

  @Test
  void aFirstRunAndACallByHandDoNotWait() throws Exception {
    Cron first = cron("first", 2_000, 0);
    Cron byHand = cron("by hand", 2_000, 0);
    missAndTakeOver(cron("missed", 0, 0), byHand);

    schedulers.passUntil(PERIOD + 2_000, List.of(first));
    schedulers.callByHand(pair.leader(), byHand);

    assertThat(schedulers.runs).map(Run::of).containsExactly(first, byHand);
  }

  @Test
  void aTurnThatAnotherHasRunHoldsUpNone() throws Exception {
    Cron done = cron("done", 0, 0);
    Cron next = cron("next", 2_000, 0);
    pair.pass(PERIOD / 2);
    schedulers.ranBefore(List.of(done, next));
    passTo(PERIOD);
    pair.instances.forEach(on -> schedulers.call(on, done));
    pair.replaceLeader();

    schedulers.passUntil(PERIOD + 20_000, List.of(next));

    assertThat(beginningsOf(done)).containsExactly(0L);
    assertThat(beginningsOf(next)).containsExactly(2_000L);
  }

  enum Doubt {
    NONE,
    BY_HAND,
    SAME_INSTANCE,
    MARK_FROM_THE_FUTURE,
    SHARED_LOCK
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, 25000, 1",
    "NONE, 589000, 1",
    "NONE, 590000, 2",
    "NONE, 625000, 2",
    "BY_HAND, 25000, 2",
    "SAME_INSTANCE, 25000, 2",
    "MARK_FROM_THE_FUTURE, 25000, 2",
    "SHARED_LOCK, 25000, 2"
  })
  void aLateSchedulerRunsATurnAgainOnlyInDoubt(Doubt doubt, long late, int expected)
      throws Exception {
    Cron job = cron("job", 0, 0);
    if (doubt == Doubt.MARK_FROM_THE_FUTURE) {
      pair.leader().wall.advance(ofHours(1));
    } else if (doubt == Doubt.SHARED_LOCK) {
      schedulers.call(pair.standby(), new Cron("other", job.lock(), PERIOD, 0, 0));
    }
    schedulers.call(pair.leader(), job);
    if (doubt != Doubt.SAME_INSTANCE) {
      pair.replaceLeader();
    }
    pair.pass(late);

    if (doubt == Doubt.BY_HAND) {
      schedulers.callByHand(pair.leader(), job);
    } else {
      schedulers.call(pair.leader(), job);
    }
    schedulers.passUntil(pair.now() + 15_000, List.of());

    assertThat(schedulers.runs).hasSize(expected);
  }

  private void missAndTakeOver(Cron missed, Cron... others) throws Exception {
    pair.pass(PERIOD - 40_000);
    schedulers.ranBefore(List.of(missed));
    schedulers.ranBefore(List.of(others));
    passTo(PERIOD);
    schedulers.call(pair.standby(), missed);
    pair.replaceLeader();
  }

  private void passTo(long moment) {
    pair.pass(moment - pair.now());
  }

  private List<Long> beginningsOf(Cron cron) {
    return schedulers.runs.stream()
        .filter(it -> it.of().equals(cron))
        .map(it -> it.began() - PERIOD)
        .toList();
  }

  private static Cron cron(String name, long offset, long takes) {
    return new Cron(name, name, PERIOD, offset, takes);
  }
}
