package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.Requests;
import io.registrar.spi.StorageCatalog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every route that openapi.json describes, asked by every role and by nobody, of the leader and of
 * a standby: who is let in is what the document says. It describes exactly what is served, so that
 * a route whose rule it does not tell is red here.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class AccessMatrixTest {
  @TempDir private static Path directory;
  private static RunningMaster leader;
  private static RunningMaster standby;
  private static Keys keys;

  @BeforeAll
  static void start() throws Exception {
    keys = Keys.ofEachRole(directory.resolve("credentials")).add("stranger", "agent");
    StorageCatalog storages = StorageCatalog.of(List.of(new ElectingProvider()));
    String[] flags = {
      "--registry=electing",
      keys.flag(),
      "--allow_repairs=true",
      "--authenticate_agents=true",
      "--authenticate_http_readonly=true",
      "--authenticate_http_readwrite=true"
    };
    leader = RunningMaster.start(storages, flags).awaitLeads();
    standby = RunningMaster.start(storages, flags);
  }

  @AfterAll
  static void stop() {
    standby.close();
    leader.close();
  }

  @Test
  @Order(Integer.MAX_VALUE) // last, since its administrator asks for a handover
  void accessMatchesTheOpenApiDocument() throws Exception {
    List<String> wrong = new ArrayList<>();
    assertThat(DescribedRoute.all()).hasSizeGreaterThan(50);
    for (DescribedRoute route : DescribedRoute.all()) {
      for (String caller :
          List.of("nobody", "agent", "stranger", "reader", "operator", "administrator")) {
        String[] login =
            keys.header(caller).map(it -> new String[] {"Authorization", it}).orElse(new String[0]);
        for (RunningMaster master : List.of(leader, standby)) {
          int status = Requests.status(route.method(), route.at(master, "agent"), login);
          if (!route.mayAnswer(caller, status)) {
            wrong.add(
                route
                    + " by "
                    + caller
                    + (master == leader ? " of the leader: " : " of a standby: ")
                    + status);
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void headIsGuardedAsGetIs() throws Exception {
    for (DescribedRoute route : DescribedRoute.all()) {
      if (route.method().equals("GET") && !route.letsIn("nobody")) {
        assertThat(Requests.status("HEAD", route.at(leader, "agent")))
            .as("%s", route)
            .isEqualTo(401);
      }
    }
  }

  /** Registering and changing an agent take the same roles, so only this flag tells them apart. */
  @Test
  void theFlagForWritesGuardsEveryChangeButRegistration() throws Exception {
    String[] flags = {"--registry=in_memory", keys.flag(), "--authenticate_http_readwrite=true"};
    try (RunningMaster master = RunningMaster.start(StorageCatalog.discover(), flags)) {
      for (DescribedRoute route : DescribedRoute.all()) {
        boolean registers = route.letsIn("agent") && route.method().equals("PUT");
        if (!route.letsIn("reader") || route.path().equals("/login")) {
          assertThat(Requests.status(route.method(), route.at(master, "agent")))
              .as("%s", route)
              .isEqualTo(registers ? 400 : 401);
        }
      }
    }
  }

  @Test
  void anAgentCannotSignWithAnotherName() {
    String[] headers = claimingToAdminister("stranger");
    leader.send("/agents/stranger", "PUT", RunningMaster.AGENT, headers);
    leader.send("/agents/stranger/unreachable", "POST", "", headers);
    leader.send("/agents/stranger", "PUT", RunningMaster.AGENT, headers);

    var history = leader.send("/history?agent=stranger", "GET", "", claimingToAdminister("reader"));
    assertThat(history.json().findValuesAsText("principal"))
        .containsExactly("stranger", "stranger");
  }

  /** A small body takes a registration past the router, which the empty ones above go through. */
  @ParameterizedTest
  @CsvSource({
    "reader, /agents/reader",
    "agent, /agents/agent2",
    "agent, /agents/other?id=agent",
    "agent, /agent?id=agent&id=other"
  })
  void nobodyElseIsRegistered(String caller, String path) throws Exception {
    String[] headers = claimingToAdminister(caller);
    var answer = Requests.send("PUT", leader.address().resolve(path), RunningMaster.AGENT, headers);
    assertThat(answer.statusCode()).isIn(400, 403);
  }

  private static String[] claimingToAdminister(String caller) {
    return new String[] {
      "Authorization", keys.header(caller).orElseThrow(), "X-Registrar-Principal", "administrator"
    };
  }
}
