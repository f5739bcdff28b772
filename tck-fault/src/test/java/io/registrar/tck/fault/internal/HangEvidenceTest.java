package io.registrar.tck.fault.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HangEvidenceTest {
  private final HangEvidence evidence = new HangEvidence();

  @Test
  void theThirdHangInARowIsTheProof() {
    assertThat(add(10_000, 300, 900)).isEmpty();
    assertThat(add(10_000, 300, 900)).isEmpty();

    assertThat(add(10_000, 300, 900).orElseThrow())
        .contains("commit took 10,000 ms with a limit of 3,000 ms", "still for 300 ms", "900 ms");
  }

  @Test
  void aCallThatLoadMayExplainEndsTheRow() {
    for (int row = 0; row < 3; row++) {
      assertThat(add(10_000, 0, 10)).isEmpty();
      assertThat(add(10_000, 0, 10)).isEmpty();
      assertThat(add(10_000, 5_000, 10)).isEmpty();
    }
  }

  @Test
  void aCallWithinTwiceItsLimitOrAsSlowWithoutTheFaultProvesNothing() {
    for (int n = 0; n < 5; n++) {
      assertThat(add(6_000, 0, 10)).isEmpty();
    }
    for (int n = 0; n < 5; n++) {
      assertThat(add(60_000, 0, 5_000)).isEmpty();
    }
  }

  @Test
  void aCallThatAddsOnlyItsWorkAndTheStallsToItsLimitNeverHangs() {
    Random random = new Random(1);
    for (int n = 0; n < 10_000; n++) {
      int work = random.nextInt(10_000);
      int stalls = random.nextInt(10_000);

      assertThat(add(3_000 + work + 3 * stalls, stalls, work)).isEmpty();
    }
  }

  private Optional<String> add(long took, long stoodStill, long withoutFault) {
    CallTime late =
        new CallTime(
            "commit",
            Duration.ofSeconds(3),
            Duration.ofMillis(took),
            Duration.ofMillis(stoodStill));
    return evidence.add(late, Duration.ofMillis(withoutFault));
  }
}
