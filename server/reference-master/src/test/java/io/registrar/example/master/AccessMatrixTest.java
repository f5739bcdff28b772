package io.registrar.example.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.spi.StorageCatalog;
import io.registrar.tck.fault.internal.Requests;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every route that openapi.json describes, asked by every role and by nobody, of the leader and of
 * a standby: who is let in is what the document says. It describes exactly what is served, so that
 * a route whose rule it does not tell is red here.
 */
class AccessMatrixTest {
  private static final List<String> RANKS = List.of("reader", "operator", "administrator");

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
  void accessMatchesTheOpenApiDocument() throws Exception {
    List<String> wrong = new ArrayList<>();
    int asked = 0;
    for (Map.Entry<String, JsonNode> path : ApiDescription.DOCUMENT.get("paths").properties()) {
      for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
        for (String caller :
            List.of("nobody", "agent", "stranger", "reader", "operator", "administrator")) {
          for (RunningMaster master : List.of(leader, standby)) {
            String method = operation.getKey().toUpperCase(Locale.ROOT);
            int status = ask(master, method, target(path.getKey(), operation.getValue()), caller);
            boolean in = status != 401 && status != 403;
            asked++;
            if (in != isLetIn(caller, operation.getValue())
                || !in && (status == 401) != caller.equals("nobody")) {
              wrong.add(
                  method
                      + " "
                      + path.getKey()
                      + " by "
                      + caller
                      + (master == leader ? " of the leader: " : " of a standby: ")
                      + status);
            }
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(asked).isGreaterThan(600);
  }

  private static boolean isLetIn(String caller, JsonNode operation) {
    JsonNode rules = operation.path("security");
    boolean in = rules.isMissingNode();
    for (JsonNode rule : rules) {
      String role = rule.at("/login/0").asText();
      in |=
          role.equals(caller)
              || RANKS.contains(role) && RANKS.indexOf(caller) > RANKS.indexOf(role);
    }
    return in;
  }

  /** About the agent that is called agent, where it is about one; it need not be there. */
  private static String target(String path, JsonNode operation) throws Exception {
    StringBuilder target =
        new StringBuilder(
            path.replace("/members/{id}", "/members/9")
                .replace("{id}", "agent")
                .replace("{role}", "web")
                .replace("{file}", "main.js"));
    char before = '?';
    for (JsonNode given : operation.path("parameters")) {
      String reference = given.path("$ref").asText();
      JsonNode parameter =
          reference.isEmpty() ? given : ApiDescription.DOCUMENT.at(reference.substring(1));
      if (parameter.path("in").asText().equals("query") && parameter.path("required").asBoolean()) {
        target.append(before).append(parameter.get("name").asText()).append("=agent");
        before = '&';
      }
    }
    return target.toString();
  }

  private static int ask(RunningMaster master, String method, String target, String caller)
      throws Exception {
    String[] login =
        keys.header(caller).map(it -> new String[] {"Authorization", it}).orElse(new String[0]);
    return Requests.status(method, URI.create(master.address() + target), login);
  }
}
