package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.fixture.net.Requests;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.internal.tools.login.MasterAccess;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Masters whose PostgreSQL is replaced by a standby of it. */
@Tag("long")
class ServerDeathTest {
  @TempDir private Path directory;
  @AutoClose private PostgresServer server;
  private String database;

  @BeforeEach
  void start() throws Exception {
    server = PostgresServer.startNew();
    database = server.createDatabase();
  }

  @Test
  void aStandbyThatWasPromotedWithEveryCommitIsAcceptedAndAnnounced() throws Exception {
    register(0, 30);
    server.stop();
    try (PostgresServer promoted = promote(server.copy());
        MasterCluster cluster = cluster(promoted)) {
      ChildMaster master = cluster.start(1);
      cluster.awaitLeader();
      assertThat(agents(cluster)).isEqualTo(30);
      JsonNode metrics = get(cluster.addresses().get(0) + "/metrics/snapshot");
      assertThat(metrics.get("registrar/storage/timeline").asInt()).isEqualTo(2);
      assertThat(metrics.get("registrar/storage/timeline_changes").asInt()).isEqualTo(1);
      assertThat(master.text()).contains("timeline 2").contains("did not replicate may be lost");
      assertThat(master.terminate()).isZero();
    }
  }

  @Test
  void aStandbyThatWasPromotedWithoutTheLastTenIsRefused() throws Exception {
    register(0, 20);
    server.stop();
    PostgresServer early = server.copy();
    server.resume();
    register(20, 30);
    server.stop();
    try (PostgresServer promoted = promote(early);
        MasterCluster cluster = cluster(promoted)) {
      ChildMaster master = cluster.launch(1);
      assertThat(master.awaitExit()).isEqualTo(3);
      assertThat(master.text()).contains("has been rolled back").contains("registry.witness");
      master.close();
    }
    server.resume();
    try (MasterCluster cluster = cluster(server)) {
      cluster.start(1);
      cluster.awaitLeader();
      assertThat(agents(cluster)).isEqualTo(30);
    }
  }

  /** Has a master admit agents, one commit each, and stop in order, so that its witness is new. */
  private void register(int from, int to) throws Exception {
    try (MasterCluster cluster = cluster(server)) {
      ChildMaster master = cluster.start(1);
      cluster.awaitLeader();
      Population population = new Population(1);
      URI address = cluster.addresses().get(0);
      try (AgentClient client =
          new AgentClient(
              List.of(address),
              MasterAccess.open(List.of(address), MasterAccess.Files.NONE, Map.of()),
              population,
              Runnable::run)) {
        for (int agent = from; agent < to; agent++) {
          AgentStatus registered = new AgentStatus(AgentStatus.Presence.REGISTERED, 0);
          assertThat(client.ask(agent, registered).join())
              .isInstanceOfSatisfying(
                  AgentClient.Answer.Status.class,
                  status -> assertThat(status.code()).isEqualTo(201));
        }
      }
      assertThat(master.terminate()).isZero();
    }
  }

  private MasterCluster cluster(PostgresServer on) {
    return new MasterCluster(on, on.url(database), directory);
  }

  private static int agents(MasterCluster cluster) throws Exception {
    return get(cluster.addresses().get(0) + "/metrics/snapshot").get("registrar/agents").asInt();
  }

  private static JsonNode get(String url) throws Exception {
    return new ObjectMapper().readTree(Requests.send("GET", URI.create(url), "").body());
  }

  private PostgresServer promote(PostgresServer copy) throws Exception {
    copy.standby().resume();
    try (Connection connection = copy.connect(database);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select pg_promote()")) {
      assertThat(row.next()).isTrue();
    }
    return copy;
  }
}
