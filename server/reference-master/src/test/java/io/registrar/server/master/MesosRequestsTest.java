package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.server.master.RunningMaster.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MesosRequestsTest {
  private static final String SCHEDULE = "/maintenance/schedule";
  private static final String MACHINES =
      "[{'hostname':'H1','ip':'10.0.0.1'},{'hostname':'h2','ip':''}]";

  @AutoClose private final RunningMaster master = RunningMaster.inMemory();

  @ParameterizedTest
  @ValueSource(
      strings = {"1893456000123456789", "'1893456000123456789'", "1.893456000123456789e+18"})
  void aScheduleIsStoredLikeOursToTheNanosecond(String start) {
    granted(
        "PUT",
        SCHEDULE,
        "{'windows':[{'machines':"
            + MACHINES
            + ",'unavailability':{'start':'2030-01-01T00:00:00.123456789Z','duration':'PT1H'}}]}");
    JsonNode ours = schedules();
    granted("POST", SCHEDULE, "{}");
    assertThat(schedules()).isEmpty();
    granted("POST", SCHEDULE, schedule(start));
    assertThat(schedules()).isEqualTo(ours);
  }

  @Test
  void machinesAndWeightsMayBeBareArrays() {
    granted("POST", SCHEDULE, schedule("1"));
    granted("POST", "/machine/down", MACHINES);
    assertThat(master.get("/maintenance/status").json().get("down")).hasSize(2);
    granted("POST", "/machine/up", MACHINES);
    assertThat(schedules()).isEmpty();
    granted("PUT", "/weights", "[{'role':'batch','weight':2.5}]");
    assertThat(master.get("/weights").json().at("/weights/0/weight").asDouble()).isEqualTo(2.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"1.5", "9223372036854775808", "1e999999999", "1e99999999999", "null", "'soon'"})
  void nanosecondsAreNeverRounded(String start) {
    assertThat(send("POST", SCHEDULE, schedule(start)).status()).isEqualTo(400);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "null",
        "{'window':[]}",
        "{'windows':null}",
        "{'name':'racks'}",
        "{'schedule':{}}",
        "{'windows':[{}]}",
        "{'windows':[{'machines':[{'ip':'::1'}],'unavailability':{'start':{'nanoseconds':1}}}]}",
        "{'windows':[{'machine_ids':[{'ip':'::1'}],'unavailability':{'start':'2030-01-01T00Z'}}]}"
      })
  void aWrongOrMixedBodyChangesNothing(String body) {
    granted("POST", SCHEDULE, schedule("1"));
    JsonNode before = schedules();
    assertThat(send("POST", SCHEDULE, body).status()).isEqualTo(400);
    assertThat(send("PUT", SCHEDULE, body).status()).isEqualTo(400);
    assertThat(schedules()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.1:5051",
        "::ffff:10.0.0.1:5051",
        "10.0.0",
        "10.0.0.256",
        "010.0.0.1",
        "db"
      })
  void anIpThatIsNoAddressIsRefusedOnlyForANewMachine(String ip) {
    granted("POST", SCHEDULE, "{}");
    String body = schedule("1").replace("10.0.0.1", ip);
    Response refused = send("POST", SCHEDULE, body);
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.error()).contains("'" + ip + "'", "without a port");
    assertThat(schedules()).isEmpty();

    String machines = MACHINES.replace("10.0.0.1", ip);
    granted(
        "PUT",
        SCHEDULE,
        "{'windows':[{'machines':"
            + machines
            + ",'unavailability':{'start':'2030-01-01T00:00:00Z'}}]}");
    granted("POST", "/machine/down", machines);
    granted("POST", SCHEDULE, body);
    granted("POST", "/machine/up", machines);
  }

  @ParameterizedTest
  @ValueSource(strings = {"255.249.199.0", "::1", "2001:DB8:0:0:0:0:0:5051", "::ffff:10.0.0.1"})
  void anAddressOfEitherFamilyIsTaken(String ip) {
    granted("POST", SCHEDULE, schedule("1").replace("10.0.0.1", ip));
  }

  private JsonNode schedules() {
    return master.get(SCHEDULE).json().get("schedules");
  }

  private static String schedule(String start) {
    return "{'windows':[{'machine_ids':"
        + MACHINES
        + ",'unavailability':{'start':{'nanoseconds':"
        + start
        + "},'duration':{'nanoseconds':3600000000000}}}]}";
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
