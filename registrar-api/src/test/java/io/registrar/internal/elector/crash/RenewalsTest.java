package io.registrar.internal.elector.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

class RenewalsTest {
  private static final long MILLI = 1_000_000;

  @Test
  void aLossIsAnsweredAtOnceAndInEveryNoticeThatAStandbyCanGive() {
    long lastAttemptEnds = Suspicion.FRESH_FOR.plus(Suspicion.ATTEMPT_TIMEOUT).toMillis();
    long notice = Renewals.NOTICE.toMillis();
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      List<Long> losses = random.longs(3, 0, 10_000).sorted().boxed().toList();
      List<Long> renewals = renewals(random.nextLong(), 20_000, losses::contains);

      assertThat(renewals.get(0)).isEqualTo(losses.get(0));
      assertThat(renewals).allMatch(at -> at <= losses.get(2) + lastAttemptEnds);
      for (long loss : losses) {
        for (long read = loss; read + notice <= loss + lastAttemptEnds; read += 7) {
          long from = read;
          assertThat(renewals.stream().filter(at -> at > from && at <= from + notice).count())
              .as("seed %d, renewals in the notice from %d ms", seed, from)
              .isGreaterThanOrEqualTo(2);
        }
      }
    }
  }

  @Test
  void noPatternOfLossesCausesMoreThanFiveASecondInTheLongRun() {
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      int oneIn = 1 + random.nextInt(1 << seed);
      List<Long> renewals = renewals(random.nextLong(), 300_000, at -> random.nextInt(oneIn) == 0);
      assertThat(renewals.size())
          .as("seed %d", seed)
          .isBetween(5 * 290, 5 * 300 + Renewals.RESERVE + 1);
    }
  }

  /** The milliseconds at which it renews. */
  private static List<Long> renewals(long origin, long millis, LongPredicate loses) {
    Renewals renewals = new Renewals(origin);
    List<Long> made = new ArrayList<>();
    for (long at = 0; at < millis; at++) {
      if (loses.test(at)) {
        renewals.watcherLost(origin + at * MILLI);
      }
      if (renewals.takeDue(origin + at * MILLI)) {
        made.add(at);
      }
    }
    return made;
  }
}
