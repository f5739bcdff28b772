package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Agents found by what is said of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AgentSearchTest {
  @AutoClose private final RunningMaster master = RunningMaster.inMemory();

  @BeforeAll
  void start() throws Exception {
    register("web-1", "Host-1", "{\"rack\":\"r1\",\"a=b\":\"c\"}");
    register("web-2", "host-2", "{\"rack\":\"r2\"}");
    register("db-1", "host-2", "{\"rack\":\"r1\",\"ssd\":\"\"}");
    register("db-2", "host-3", "{}");
    master.post("/agents/web-2/deactivate");
    master.post("/agents/db-1/drain");
    master.post("/agents/db-2/drain");
    master.post("/agents/db-2/drained");
  }

  private void register(String id, String hostname, String attributes) {
    String body =
        "{\"hostname\":\"%s\",\"port\":1,\"attributes\":%s}".formatted(hostname, attributes);
    assertThat(master.put("/agents/" + id, body).status()).isEqualTo(201);
  }

  private List<String> found(String query) {
    JsonNode agents = master.get("/agents?" + query).json().get("agents");
    return StreamSupport.stream(agents.spliterator(), false)
        .map(agent -> agent.get("id").asText())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "search=WEB,web-1 web-2",
    "search=host-1,web-1",
    "search=host-2&after=db-1,web-2",
    "search=rack,''",
    "search=nothing,''",
    "attribute=rack%3Dr1,db-1 web-1",
    "attribute=rack,db-1 web-1 web-2",
    "attribute=rac,''",
    "attribute=ssd,db-1",
    "attribute=a%3Db%3Dc,web-1",
    "machine=HOST-2,db-1 web-2",
    "machine=host,''",
    "state=deactivated,db-1 db-2 web-2",
    "state=draining,db-1",
    "state=drained,db-2",
    "state=registered&attribute=rack%3Dr1&machine=host-2&search=db,db-1"
  })
  void allFiltersApplyTogether(String query, String ids) {
    assertThat(String.join(" ", found(query))).isEqualTo(ids);
  }

  @Test
  void skippingReportsTheTotal() {
    assertThat(found("skip=1&limit=2")).containsExactly("db-2", "web-1");
    assertThat(master.get("/agents?skip=1&limit=2").json().get("matching").asInt()).isEqualTo(4);
    assertThat(master.get("/agents?skip=9").json().get("matching").asInt()).isEqualTo(4);
    assertThat(master.get("/agents?skip=1&limit=1&search=web").json().get("matching").asInt())
        .isEqualTo(2);
    assertThat(master.get("/agents?skip=0&after=db-2").json().get("matching").asInt()).isEqualTo(2);
    assertThat(master.get("/agents").json().has("matching")).isFalse();
    assertThat(master.get("/agents?skip=-1").status()).isEqualTo(400);
    assertThat(master.get("/agents?skip=-1").error()).contains("from 0 to");
  }
}
