package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.fixture.net.FreePorts;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.record.SetAside;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three embedders on the log, with logins and a private kind. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EmbedderClusterTest {
  private static final List<String> RANKS = List.of("agent", "reader", "operator", "administrator");

  @TempDir private static Path work;
  private final Map<String, String> secrets = new HashMap<>();
  private final List<EmbeddedMaster> masters = new ArrayList<>();
  private String members = "";

  @BeforeAll
  void start() throws Exception {
    RANKS.forEach(role -> secrets.put(role, DrawnSecret.draw()));
    Files.write(
        work.resolve("credentials"),
        RANKS.stream().map(it -> it + " " + it + " " + DrawnSecret.kept(secrets.get(it))).toList());
    for (int id = 1; id <= 3; id++) {
      members += (id > 1 ? "," : "") + member(id);
    }
    masters.add(start(1, members));
    assertThat(masters.get(0).status("GET", "/health/in-order")).isEqualTo(503);
    masters.add(start(2, members));
    masters.add(start(3, members));
    masters.forEach(master -> master.awaitStatus("/health/in-order", 200));
    await().until(() -> masters.stream().anyMatch(it -> it.elector.registrar().isPresent()));
    leader().put(EmbeddedMaster.SECRETS, "key", "hunter2");
    standby().awaitStatus("/redirect", 307);
  }

  @AfterAll
  void stop() {
    masters.forEach(EmbeddedMaster::close);
  }

  private static String member(int id) {
    return id + "@127.0.0.1:" + FreePorts.next();
  }

  private EmbeddedMaster start(int id, String all) throws IOException {
    return new EmbeddedMaster(
        EmbeddedMaster.log(
            work.resolve("m" + id), Map.of("log_replica_id", "" + id, "log_members", all)),
        Map.of(
            "credentials",
            work.resolve("credentials").toString(),
            "allow_repairs",
            "true",
            "private_kinds",
            "secret"));
  }

  private EmbeddedMaster leader() {
    return masters.stream()
        .filter(it -> it.elector.registrar().isPresent())
        .findAny()
        .orElseThrow();
  }

  private EmbeddedMaster standby() {
    return masters.stream().filter(it -> it.elector.registrar().isEmpty()).findAny().orElseThrow();
  }

  private String[] as(String caller) {
    return secrets.containsKey(caller)
        ? new String[] {"Authorization", "Bearer " + secrets.get(caller)}
        : new String[0];
  }

  @Test
  @Order(1)
  void everyRouteAdmitsTheRolesThatItsDocumentNames() throws Exception {
    Set<String> withAllValues = Set.of("/snapshot", "/registry", "/watch");
    List<String> wrong = new ArrayList<>();
    JsonNode paths = leader().json("/openapi.json").get("paths");
    for (Map.Entry<String, JsonNode> path : paths.properties()) {
      for (Map.Entry<String, JsonNode> route : path.getValue().properties()) {
        String role = route.getValue().at("/security/0/login/0").asText("nobody");
        int least = RANKS.indexOf(withAllValues.contains(path.getKey()) ? "administrator" : role);
        // The unknown parameter keeps an admitted request from doing anything.
        String query = route.getKey().equals("get") ? "" : "?unknown";
        String target = path.getKey().replaceAll("[{]\\w+}", "9") + query;
        for (int rank = -1; rank < RANKS.size(); rank++) {
          String caller = rank < 0 ? "nobody" : RANKS.get(rank);
          for (EmbeddedMaster master : List.of(leader(), standby())) {
            int status = master.status(route.getKey().toUpperCase(Locale.ROOT), target, as(caller));
            boolean refused = status == 401 || status == 403;
            if (rank < least ? status != (rank < 0 ? 401 : 403) : refused || status == 500) {
              wrong.add(route.getKey() + " " + target + " by " + caller + ": " + status);
            }
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(paths.size()).isGreaterThan(25);
    assertThat(paths.has("/agents")).isFalse();
  }

  @Test
  @Order(2)
  void aReaderGetsOtherKindsButNeverAPrivateValue() throws Exception {
    for (EmbeddedMaster master : List.of(leader(), standby())) {
      for (String path :
          List.of(
              "/snapshot?kind=secret",
              "/snapshot?id=key",
              "/snapshot?kind=" + SetAside.KIND,
              "/watch?kind=audit",
              "/watch?kind=secret")) {
        assertThat(master.status("GET", path, as("operator"))).as(path).isEqualTo(403);
      }
      for (String path :
          List.of("/snapshot?kind=note", "/watch?kind=note", "/watch?records=false")) {
        assertThat(master.status("GET", path, as("reader"))).as(path).isEqualTo(200);
      }
    }
  }

  @Test
  @Order(3)
  void operatorsAreSentToAdminPortsAndClientsToTheMastersOwnAddress() throws Exception {
    EmbeddedMaster first = leader();
    EmbeddedMaster next = standby();
    assertThat(next.get("/members", as("reader")).headers().firstValue("Location"))
        .contains(first.admin.address() + "/members");
    assertThat(next.elector.leader().orElseThrow().address()).startsWith("rpc://");
    List<String> all = masters.stream().map(it -> it.admin.address().toString()).toList();
    await()
        .untilAsserted(() -> assertThat(first.get("/members", as("reader")).body()).contains(all));

    String transfer = "/leader/transfer?to=" + next.admin.address();
    assertThat(first.status("POST", transfer, as("administrator"))).isEqualTo(200);

    next.awaitLeads();
    first.awaitStatus("/redirect", 307).awaitStatus("/health/in-order", 200);
    assertThat(first.get("/redirect").headers().firstValue("Location"))
        .contains(next.admin.address() + "/");
  }

  @Test
  @Order(4)
  void aLearnerIsInOrderOnlyOnceItVotes() throws Exception {
    String fourth = member(4);
    String body = "{\"address\":\"" + fourth.substring(2) + "\"}";
    assertThat(leader().send("PUT", "/members/4", body, as("administrator")).statusCode())
        .isEqualTo(200);
    try (EmbeddedMaster learner = start(4, members + "," + fourth)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> learner.get("/health/in-order").body().contains("does not vote"));

      assertThat(leader().send("POST", "/members/4/promote", "", as("administrator")).body())
          .endsWith("{\"done\":true}\n");

      learner.awaitStatus("/health/in-order", 200);
    }
  }

  @Test
  @Order(5)
  void aStandbyWithoutAMajoritySaysSoWithoutWaitingForTheStorage() throws Exception {
    EmbeddedMaster last = standby();
    masters.stream().filter(it -> it != last).forEach(EmbeddedMaster::close);

    // A read of the storage would wait for a minute.
    await()
        .atMost(Duration.ofSeconds(40))
        .until(() -> last.get("/health/in-order").statusCode() == 503);
  }
}
