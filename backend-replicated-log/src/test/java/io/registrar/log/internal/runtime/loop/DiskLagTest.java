package io.registrar.log.internal.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.node.Pace;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** With the default pace, a sync is late after 0.5 s, and the timeout is 4 s. */
class DiskLagTest {
  private static final long MILLIS = 1_000_000;
  private static final int SEEDS = 200;

  @Test
  void aDiskThatIsSometimesPromptNeverStaysBehind() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      LongUnaryOperator lag = sync -> sync % 3 == 0 ? random.nextInt(500) : random.nextInt(4_000);
      assertThat(syncsUntilBehind(lag, random)).as("seed %d", seed).isEqualTo(-1);
    }
  }

  @Test
  void aDiskThatIsAlwaysLateStaysBehindAfterThreeToEightSyncs() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      assertThat(syncsUntilBehind(sync -> 500 + random.nextInt(3_500), random))
          .as("seed %d", seed)
          .isBetween(3, 8);
    }
  }

  @Test
  void aSyncThatHangsCountsOnlyIfTheOthersHaveGoneOn() {
    DiskLag lag = new DiskLag(Pace.DEFAULT.timing(), Pace.DEFAULT.tick());
    assertThat(lag.staysBehind(60_000 * MILLIS)).isFalse();
    lag.outrun(1, 60_000 * MILLIS, 0);
    assertThat(lag.staysBehind(63_999 * MILLIS)).isFalse();
    assertThat(lag.staysBehind(64_000 * MILLIS)).isTrue();
    lag.synced(1, 70_000 * MILLIS);
    assertThat(lag.staysBehind(70_000 * MILLIS)).isFalse();
  }

  @Test
  void aDiskThatIsAsSlowAsTheOthersButOutOfStepNeverStaysBehind() {
    DiskLag lag = new DiskLag(Pace.DEFAULT.timing(), Pace.DEFAULT.tick());
    long round = 1_500 * MILLIS;
    for (int sync = 1; sync <= 100; sync++) {
      lag.outrun(sync, sync * round, round);
      lag.synced(sync, (sync + 1) * round - 1);
      assertThat(lag.staysBehind((sync + 1) * round)).isFalse();
    }
  }

  /** -1 if it never does. Commits come back to back, or up to an hour apart. */
  private static int syncsUntilBehind(LongUnaryOperator lagMillis, Random random) {
    DiskLag lag = new DiskLag(Pace.DEFAULT.timing(), Pace.DEFAULT.tick());
    int longestPause = random.nextBoolean() ? 1 : 3_600_000;
    long now = random.nextLong();
    for (int sync = 1; sync <= 100; sync++) {
      lag.outrun(sync, now, 0);
      now += lagMillis.applyAsLong(sync) * MILLIS;
      boolean before = lag.staysBehind(now);
      lag.synced(sync, now);
      if (before || lag.staysBehind(now)) {
        return sync;
      }
      now += random.nextInt(longestPause) * MILLIS;
    }
    return -1;
  }
}
