package io.registrar.tck.fault.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.UnavailableException;
import org.junit.jupiter.api.Test;

class MachineLoadTest {
  private static final long SECOND = 1_000_000_000;

  private final LoadSamples samples = new LoadSamples(0);
  private long now;

  @Test
  void aMachineThatIsMerelyInUseExcusesNothing() {
    pass(30, 3);

    assertThat(samples.starvation(0, now)).isEmpty();
  }

  @Test
  void aCrowdStarves() {
    pass(30, 12);

    assertThat(samples.starvation(0, now)).contains("12 threads competed for each processor");
  }

  @Test
  void aStallCountsBeforeTheProbeHasWokenAndOnlyForWhatItOverlaps() {
    pass(5, 1);
    now += 3 * SECOND;
    assertThat(samples.starvation(0, now)).isPresent();

    pass(10, 1);
    assertThat(samples.starvation(0, now)).isPresent();
    assertThat(samples.starvation(now - 5 * SECOND, now)).isEmpty();
  }

  @Test
  void aStallIsCountedOnceAndNeverForgotten() {
    now += 3 * SECOND + LoadSamples.PERIOD_NANOS;
    assertThat(samples.lostUntil(now)).isEqualTo(3 * SECOND);

    samples.add(now, 1);
    pass(120, 1);
    assertThat(samples.lostUntil(now)).isEqualTo(3 * SECOND);
  }

  @Test
  void theCrowdIsOfTheHostsProcessors() {
    assertThat(MachineLoad.crowd("cpu  1 2\ncpu0 1\ncpu1 1\nprocs_running 25\n")).isEqualTo(12.5);
  }

  @Test
  void loadExplainsLatenessAndNoWrongAnswer() {
    assertThat(TooLate.explains(new AssertionError("x", new UnavailableException("slow"))))
        .isTrue();
    assertThat(TooLate.explains(TooLate.orWorse("failed UnavailableException closed"))).isTrue();
    assertThat(TooLate.explains(TooLate.orWorse("failed DamagedException torn"))).isFalse();
    assertThat(TooLate.explains(new AssertionError("a record is missing"))).isFalse();
  }

  private void pass(int seconds, double crowd) {
    for (long end = now + seconds * SECOND; now < end; ) {
      now += LoadSamples.PERIOD_NANOS;
      samples.add(now, crowd);
    }
  }
}
