package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class TimedLineTest {
  @Test
  void itIsWrittenAsTheMastersLogIs() {
    Instant noon = Instant.parse("2030-01-31T12:00:00Z");
    assertThat(new TimedLine(noon, TimedLine.Level.INFO, "5 acknowledged"))
        .hasToString("2030-01-31T12:00:00.000Z INFO  agent-fleet: 5 acknowledged");
  }
}
