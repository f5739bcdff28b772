package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class QueueExtensionTest {
  private static final long LED = 100_000;

  @Test
  void aWaitThatChangesNothingCostsNoCopy() {
    QueueExtension none = QueueExtension.none(1_000);
    assertThat(none.afterWait(250, 5_010)).isSameAs(none);
    QueueExtension extended = none.afterWait(400, 5_010);
    assertThat(extended.afterWait(400, 5_020)).isSameAs(extended);
    assertThat(extended.afterWait(3, 5_100)).isSameAs(extended);
    assertThat(extended.afterWait(3, 5_101).waits()).hasSize(2);
    assertThat(extended.afterWait(401, 5_020).millisAt(5_020)).isEqualTo(16 * 401);
  }

  @Test
  void oneLongWaitIsForgottenWhileTheQueueStaysBusy() {
    QueueExtension extension = QueueExtension.none(1_000);
    extension = extension.afterWait(45_000, LED);
    for (long now = 100; now <= 30_000; now += 100) {
      extension = extension.afterWait(1_200, LED + now);
      assertThat(extension.millisAt(LED + now))
          .isEqualTo(16 * (now <= 2_000 + 16 * 1_200 ? 45_000 : 1_200));
    }
  }

  @Test
  void onlyAWaitAboveAQuarterOfTheThresholdCountsAndAnIdleQueueEndsItAfterTwoThresholds() {
    assertThat(QueueExtension.none(1_000).afterWait(250, LED).millisAt(LED)).isZero();
    QueueExtension extension = QueueExtension.none(1_000).afterWait(251, LED);
    assertThat(extension.millisAt(LED + 2_000)).isEqualTo(16 * 251);
    assertThat(extension.millisAt(LED + 2_001)).isZero();
  }

  @Test
  void aLaterWaitRevivesNoneThatWasOver() {
    var extension = QueueExtension.none(1_000).afterWait(45_000, LED).afterWait(5_000, LED + 8_000);
    assertThat(extension.millisAt(LED + 8_000)).isEqualTo(16 * 5_000);
  }

  /** Step 5, for waits that differ far more from turn to turn than those of a simulated queue. */
  @Test
  void anySixteenTurnsWithALongWaitAreCoveredToTheirEnd() {
    Seeds.forEachSeed(
        5_000,
        random -> {
          QueueExtension extension = QueueExtension.none(1_000);
          int pauseAfter = random.nextInt(16);
          long age = 0;
          long longest = 0;
          for (int turn = 0; turn < 16; turn++) {
            long wait = random.nextLong(Seeds.pick(random, List.of(5, 250, 250, 1_000, 30_000)));
            long begun = age;
            age += wait;
            longest = Math.max(longest, wait);
            if (wait > extension.ignoredMillis()) {
              extension = extension.afterWait(wait, LED + age);
            }
            age += turn == pauseAfter ? 2_000 : 0;
            for (long at : List.of(begun, age)) {
              assertThat(extension.millisAt(LED + at)).isEqualTo(longest > 250 ? 16 * longest : 0);
            }
          }
        });
  }
}
