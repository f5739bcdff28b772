package io.registrar.internal.registrar.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Storage;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockReaderTest {
  /**
   * Timers wait for the second clock, so they are late by the time that a reading was under way.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLateReadingIsRepeatedLongBeforeTheNextMinute(boolean callIsSlow, @TempDir Path work)
      throws Exception {
    CountDownLatch readings = new CountDownLatch(3); // a term's start makes two
    Storage slow =
        new ForwardingStorage(new SharedMemory().open()) {
          @Override
          public Optional<Instant> clockElsewhere(Duration timeout) {
            Instant read = Instant.now().minusSeconds(callIsSlow ? 0 : readings.getCount());
            Uninterruptibly.sleep(Duration.ofMillis(callIsSlow ? 600 : 0));
            readings.countDown();
            return Optional.of(read);
          }
        };
    try (LeaderElector elector = LeaderElector.on("slow", work, () -> slow).start()) {
      elector.awaitLead(Duration.ofMinutes(1));

      assertThat(readings.await(40, TimeUnit.SECONDS)).isTrue();
    }
  }
}
