package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.server.master.RunningMaster.Response;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClockTest {
  @Test
  void operatorConfirmsTheTimeAndTheOffsetIsShown() throws Exception {
    try (RunningMaster master = RunningMaster.inMemory()) {
      assertThat(master.get("/clock").json().has("aheadMillis")).isFalse();
      assertThat(metrics(master).path("registrar/clocks").asInt()).isEqualTo(1);

      Instant hourAgo = Instant.now().minus(Duration.ofHours(1));
      Response said = master.post("/clock", "{\"time\":\"" + hourAgo + "\"}");
      assertThat(said.status()).isEqualTo(200);
      long hour = Duration.ofHours(1).toMillis();
      assertThat(said.json().path("aheadMillis").asLong()).isBetween(hour, hour + 60_000);
      assertThat(metrics(master).path("registrar/clocks").asInt()).isEqualTo(2);
      assertThat(metrics(master).path("registrar/clock_ahead_ms").asLong())
          .isBetween(hour, hour + 60_000);
      assertThat(master.get("/history").json().at("/entries/0/action").asText())
          .isEqualTo("time confirmed");
      assertThat(master.post("/clock", "{\"time\":\"noon\"}").status()).isEqualTo(400);
      for (Instant extreme : new Instant[] {Instant.MIN, Instant.MAX}) {
        assertThat(master.post("/clock", "{\"time\":\"" + extreme + "\"}").status()).isEqualTo(400);
      }
      for (String time :
          new String[] {"0000-01-01T00:00:00Z", "9999-12-31T23:59:59.999Z", hourAgo.toString()}) {
        assertThat(master.post("/clock", "{\"time\":\"" + time + "\"}").status()).isEqualTo(200);
      }
    }
  }

  private static JsonNode metrics(RunningMaster master) {
    return master.get("/metrics/snapshot").json();
  }
}
