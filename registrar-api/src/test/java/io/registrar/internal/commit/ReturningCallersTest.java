package io.registrar.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who is waited for, and how long, by a clock that advances whenever it is read. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReturningCallersTest {
  private static final long TICK = 100_000;
  private static final long COMMIT = 23_000_000;

  private long now;
  private final ReturningCallers callers =
      new ReturningCallers(new SubmissionQueue(1), () -> now += TICK);

  @Test
  void callersWhoDoNotComeCostATenthOfTheCommit() {
    callers.expect(500, COMMIT, 500, 0);
    assertThat(waitAt(500)).isCloseTo(COMMIT / 10, within(2 * TICK));
    assertThat(waitAt(501)).as("a trickle does not prolong it").isLessThanOrEqualTo(TICK);
  }

  @Test
  void eachEighthProlongsTheWaitAndTheLastCallerEndsIt() {
    callers.expect(800, COMMIT, 200, 0);
    for (int size = 200; size < 1_000; size += 100) {
      assertThat(waitAt(size)).isCloseTo(COMMIT / 10, within(2 * TICK));
    }
    assertThat(waitAt(1_000)).isZero();
  }

  @Test
  void loadThatGoesOnDuringTheCommitIsNotWaitedFor() {
    callers.expect(300, COMMIT, 100, 200);
    assertThat(waitAt(300)).isZero();
  }

  @Test
  void aFastCommitWaitsForNobody() {
    callers.expect(500, COMMIT / 4, 500, 0);
    assertThat(waitAt(500)).isZero();
  }

  @Test
  void aStalledCommitDoesNotStallTheNext() {
    callers.expect(500, 1_000 * COMMIT, 500, 0);
    assertThat(waitAt(500)).isLessThan(COMMIT / 5);
  }

  @Test
  void onlyTheNextBatchWaits() {
    callers.expect(500, COMMIT, 500, 0);
    callers.forget();
    assertThat(waitAt(0)).isZero();
  }

  private long waitAt(int size) {
    long before = now;
    callers.await(size);
    return now - before;
  }
}
