package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class SparkRecoveryMonitorTest {
  @Test
  void masterMayWaitForItsWorkers() throws InterruptedException {
    Iterator<String> states = List.of("RECOVERING", "RECOVERING", "ALIVE").iterator();
    new RecoveryMonitor(states::next).awaitAlive(Duration.ofHours(1));
    assertThat(states).isExhausted();
  }

  @Test
  void masterIsAskedOnceMoreAfterTheLimit() throws InterruptedException {
    Iterator<String> states = List.of("RECOVERING", "ALIVE").iterator();
    new RecoveryMonitor(states::next).awaitAlive(Duration.ZERO);
    assertThat(states).isExhausted();
  }

  @ParameterizedTest
  @ValueSource(strings = {"STANDBY", "COMPLETING_RECOVERY"})
  void masterThatHasThrownFailsAtOnce(String state) {
    assertThatIllegalStateException()
        .isThrownBy(() -> new RecoveryMonitor(() -> state).awaitAlive(Duration.ofHours(1)))
        .withMessageContaining("left in " + state);
  }

  @Test
  void masterThatNeverEndsItsRecoveryFails() {
    assertThatIllegalStateException()
        .isThrownBy(() -> new RecoveryMonitor(() -> "RECOVERING").awaitAlive(Duration.ZERO))
        .withMessageContaining("still RECOVERING");
  }
}
