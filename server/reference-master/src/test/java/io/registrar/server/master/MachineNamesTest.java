package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.Unavailability;
import io.registrar.server.master.RunningMaster.Response;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MachineNamesTest {
  @AutoClose private final RunningMaster master = RunningMaster.inMemory();

  @ParameterizedTest
  @ValueSource(strings = {"a\\r", " a\\t", "\\ufeffa", "a\\u00a0"})
  void whiteSpaceIsNotStored(String name) {
    assertThat(register("a", name).json().at("/agent/hostname").asText()).isEqualTo("a");
    assertThat(schedule(name).json().findValuesAsText("hostname")).containsExactly("a");
    maintain("a", name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "b\\r", "b "})
  void aMachineThatIsStoredWithWhiteSpaceIsFound(String name) {
    Unavailability when = new Unavailability(Instant.EPOCH, Optional.empty());
    master.store(
        Machine.TYPE,
        new Machine(MachineId.named("b\r"), Machine.Mode.DRAINING, "default", 0, when));
    assertThat(register("b", "b").status()).isEqualTo(201);
    maintain("b", name);
  }

  @Test
  void anAgentThatAnEarlierReleaseLeftOnADownMachineStays() {
    Unavailability when = new Unavailability(Instant.EPOCH, Optional.empty());
    register("e", "e");
    register("moving", "elsewhere");
    master.store(
        Machine.TYPE, new Machine(MachineId.named("e\r"), Machine.Mode.DOWN, "default", 0, when));
    try {
      assertThat(register("e", "e").status()).isEqualTo(200);
      granted("POST", "/agents/e/reachable", "");
      assertThat(register("moving", "e").status()).isEqualTo(403);
      granted("POST", "/agents/e/unreachable", "");
      assertThat(register("e", "e").status()).isEqualTo(403);
    } finally {
      granted("POST", "/machine/up", "[{'hostname':'e'}]");
    }
  }

  @Test
  void anAgentThatIsStoredWithWhiteSpaceIsFound() {
    master.store(Agent.TYPE, Agent.registered("c", new AgentInfo("c\r", 1, Map.of(), Map.of())));
    assertThat(master.get("/agents?machine=c").json().get("agents")).hasSize(1);
    assertThat(master.get("/agents?machine=c%0D").json().get("agents")).hasSize(1);
    schedule("c");
    maintain("c", "c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\\r", "a\\u0000b", "d'},{'hostname':'d\\r"})
  void aBlankInvalidOrRepeatedNameIsRefused(String name) {
    assertThat(schedule(name).status()).isEqualTo(400);
  }

  private void maintain(String agent, String name) {
    String machines = "{'machines':[{'hostname':'" + name + "'}]}";
    JsonNode down = granted("POST", "/machine/down", machines);
    assertThat(down.get("removedAgents")).extracting(JsonNode::asText).containsExactly(agent);
    assertThat(down.get("withoutAgents")).isEmpty();
    assertThat(schedule(name).status()).isEqualTo(200);
    assertThat(register(agent, name).status()).isEqualTo(403);
    granted("POST", "/machine/up", machines);
    assertThat(master.get("/maintenance/schedule").json().get("schedules")).isEmpty();
  }

  private Response register(String id, String host) {
    return send("PUT", "/agents/" + id, "{'hostname':'" + host + "','port':1}");
  }

  private Response schedule(String host) {
    return send(
        "PUT",
        "/maintenance/schedule",
        "{'windows':[{'machines':[{'hostname':'"
            + host
            + "'}],'unavailability':{'start':'2030-01-01T00:00:00Z'}}]}");
  }

  private Response send(String method, String path, String body) {
    return master.send(path, method, body.replace('\'', '"'));
  }

  private JsonNode granted(String method, String path, String body) {
    Response response = send(method, path, body);
    assertThat(response.status()).as(response.error()).isBetween(200, 201);
    return response.json();
  }
}
