package io.registrar.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class SavePacerTest {
  private static final int RECORDS = 100;
  private static final long NANOS_PER_RECORD = 1_000_000;

  @Test
  void aSaveTakesThreeTimesAsLongWhileCommitsContinue() {
    assertThat(saveNanos(new AtomicLong()::incrementAndGet))
        .isEqualTo(3 * RECORDS * NANOS_PER_RECORD);
  }

  @Test
  void anIdleLeaderSavesAtFullSpeed() {
    assertThat(saveNanos(() -> 1)).isEqualTo(RECORDS * NANOS_PER_RECORD);
  }

  private static long saveNanos(LongSupplier version) {
    AtomicLong clock = new AtomicLong();
    SavePacer pacer = new SavePacer(version, clock::get, clock::addAndGet);
    for (int done = 1; done <= RECORDS; done++) {
      clock.addAndGet(NANOS_PER_RECORD);
      pacer.reached(done, RECORDS);
    }
    return clock.get();
  }
}
