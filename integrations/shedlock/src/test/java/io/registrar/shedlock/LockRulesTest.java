package io.registrar.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The rules, under seeded schedules of runs, failovers, restarts, lost answers and steps of the
 * wall clocks by up to two years. {@code -Dtest.cases=N} runs more.
 *
 * <ol>
 *   <li>Only the leader grants, and never on an unknown outcome.
 *   <li>Never early: nobody gets a lock before its {@code lockAtMostFor} has passed or, once its
 *       holder has released it, its {@code lockAtLeastFor}. Earlier holders change nothing of that.
 *       A wrong wall clock can end only the latter.
 *   <li>Never late: the instance that granted it grants it again from that very moment, and any
 *       other once the stored length has passed since it saw the record.
 *   <li>A lock is extended exactly if it has not run out and its instance leads.
 *   <li>Nothing is left of locks that are over, in the registry or in memory.
 * </ol>
 */
class LockRulesTest {
  static IntStream seeds() {
    return IntStream.range(0, ThisRun.cases(8));
  }

  @Test
  void aLockLastsToItsLastNanosecond() {
    var nanos = new AtomicLong();
    var countdown = new LockCountdown(nanos::get, InstantSource.system());
    var lock = new StoredLock("a", "grant", 1);
    assertThat(countdown.millisLeft(lock)).isOne();
    nanos.set(999_999);
    assertThat(countdown.millisLeft(lock)).isOne();
    nanos.set(1_000_000);
    assertThat(countdown.millisLeft(lock)).isZero();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void theRulesHold(int seed, @TempDir Path work) throws Exception {
    try (LockPair pair = new LockPair(work)) {
      LockSchedule schedule = new LockSchedule(pair, seed);
      for (int step = 0; step < 300; step++) {
        schedule.step();
      }
      assertThat(schedule.grants).isGreaterThan(5);

      LockInstance leader = pair.leader();
      for (int look = 0; look < 3; look++) {
        leader.look();
        pair.pass(61_000);
      }
      assertThat(leader.records()).isZero();
      assertThat(leader.countdown.size()).isZero();
    }
  }
}
