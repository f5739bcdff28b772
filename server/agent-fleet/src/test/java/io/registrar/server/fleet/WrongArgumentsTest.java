package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.ChildJvm;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class WrongArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "--pasword=hunter2, unknown flag '--pasword'",
    "--check hunter2, argument 2 is not expected",
    "--master --key=hunter2, --master needs a value",
    "--master=zk://u:hunter2@127.0.0.1, got 'zk://127.0.0.1'",
    "--agents=http://u:hunter2@127.0.0.1, --agents"
  })
  void aRefusalRepeatsNoSecret(String line, String words) throws Exception {
    try (ChildJvm fleet = ChildJvm.start(Main.class, Duration.ofMinutes(2), line.split(" "))) {
      assertThat(fleet.awaitExit()).isEqualTo(2);
      assertThat(fleet.errorText()).contains(words).doesNotContain("hunter2");
    }
  }
}
