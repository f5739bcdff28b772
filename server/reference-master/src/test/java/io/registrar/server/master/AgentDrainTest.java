package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.server.master.RunningMaster.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AgentDrainTest {
  @AutoClose private final RunningMaster master = RunningMaster.inMemory();

  @Test
  void anAgentIsDrainedThenReactivated() {
    master.put("/agents/d", AGENT);
    Response draining = master.post("/agents/d/drain", "{\"maxGracePeriod\":\"PT90S\"}");
    assertThat(draining.status()).isEqualTo(200);
    assertThat(draining.json().at("/agent/drain/state").asText()).isEqualTo("DRAINING");
    assertThat(draining.json().at("/agent/drain/maxGracePeriod").asText()).isEqualTo("PT1M30S");
    assertThat(draining.json().at("/agent/deactivated").asBoolean()).isTrue();
    Response early = master.post("/agents/d/reactivate");
    assertThat(early.status()).isEqualTo(409);
    assertThat(early.error()).contains("still being drained");
    assertThat(master.post("/agents/d/drained").json().at("/agent/drain/state").asText())
        .isEqualTo("DRAINED");
    Response active = master.post("/agents/d/reactivate");
    assertThat(active.json().at("/agent/deactivated").asBoolean(true)).isFalse();
    assertThat(active.json().at("/agent").has("drain")).isFalse();
  }

  @Test
  void drainWithMarkGoneEndsInGone() {
    master.put("/agents/leaving", AGENT);
    master.post("/agents/leaving/drain", "{\"markGone\":true}");
    assertThat(master.post("/agents/leaving/drained").json().at("/agent/state").asText())
        .isEqualTo("GONE");
    assertThat(master.put("/agents/leaving", AGENT).status()).isEqualTo(403);
  }

  @Test
  void deactivatingTwiceWritesOnce() {
    master.put("/agent?id=a/b", AGENT);
    Response first = master.post("/agent/deactivate?id=a/b");
    assertThat(first.json().at("/agent/deactivated").asBoolean()).isTrue();
    assertThat(master.post("/agent/deactivate?id=a/b").json()).isEqualTo(first.json());
    assertThat(master.get("/agent?id=a/b").json().at("/agent/deactivated").asBoolean()).isTrue();
  }

  @Test
  void agentThatIsNotDrainingCannotBeMarkedDrained() {
    master.put("/agents/busy", AGENT);
    Response refused = master.post("/agents/busy/drained");
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.error()).contains("'busy'").contains("not being drained");
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "drained", "deactivate", "reactivate"})
  void anUnknownAgentIsNotFoundAndAGoneOneIsInTheWrongState(String action) {
    assertThat(master.post("/agents/nobody/" + action).status()).isEqualTo(404);
    master.put("/agents/gone-" + action, AGENT);
    master.post("/agents/gone-" + action + "/gone");
    Response refused = master.post("/agents/gone-" + action + "/" + action);
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.error()).contains("gone since");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"maxGracePeriod\":\"-PT1S\"} | 0 or more",
        "{\"maxGracePeriod\":\"5 mins\"} | a duration such as PT1H30M; got \"5 mins\"",
        "{\"maxGracePeriod\":5} | a string; got 5",
        "{\"markGone\":\"yes\"} | true or false; got \"yes\"",
        "{\"mark_gone\":true} | unknown field 'mark_gone'",
        "[] | got []"
      })
  void aWrongDrainIsNamedAndChangesNothing(String body, String says) {
    master.put("/agents/wrong", AGENT);
    Response refused = master.post("/agents/wrong/drain", body);
    assertThat(refused.error()).contains(says);
    assertThat(refused.status()).isEqualTo(400);
    assertThat(master.get("/agents/wrong").json().at("/agent").has("drain")).isFalse();
  }
}
