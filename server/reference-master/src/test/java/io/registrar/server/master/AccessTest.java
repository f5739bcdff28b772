package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.server.master.RunningMaster.Response;
import io.registrar.server.master.flag.UsageException;
import io.registrar.spi.StorageCatalog;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Logging in, what a master says to it, and what it remembers of it. */
@Tag("slow")
class AccessTest {
  private static final String NAME = "X-Registrar-Principal";

  @TempDir private Path directory;
  private Keys keys;
  @AutoClose private RunningMaster master;

  @BeforeEach
  void keys() throws Exception {
    keys = Keys.ofEachRole(directory.resolve("credentials"));
  }

  @Test
  void theHistoryHasTheNameThatHasLoggedIn() throws Exception {
    keys.add("gateway", "operator", "for-others");
    start("--authenticate_http_readwrite=true");
    for (String caller : List.of("operator", "gateway")) {
      send("PUT", "/agents/of-" + caller, AGENT, "operator");
      assertThat(
              send("POST", "/agents/of-" + caller + "/gone", "", caller, NAME, "somebody").status())
          .isEqualTo(200);
    }
    assertThat(principal("of-operator")).isEqualTo("operator");
    assertThat(principal("of-gateway")).isEqualTo("somebody");
  }

  @Test
  void anAgentRegistersItselfAlone() throws Exception {
    start("--authenticate_agents=true");
    assertThat(send("PUT", "/agents/agent", AGENT, "agent").status()).isEqualTo(201);
    assertThat(send("PUT", "/agent?id=agent", AGENT, "agent").status()).isEqualTo(200);
    Response other = send("PUT", "/agents/other", AGENT, "agent");
    assertThat(other.status()).isEqualTo(403);
    assertThat(other.error())
        .isEqualTo("'agent' may not do this: it requires an operator, or the agent itself");
    Response nobody = master.put("/agents/agent", AGENT);
    assertThat(nobody.status()).isEqualTo(401);
    assertThat(nobody.headers().get("WWW-Authenticate").get(0)).startsWith("Basic realm=");
    assertThat(master.get("/agents/agent").status()).as("reading is open").isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "deactivate"})
  void anAgentCannotEndADecisionByRemovingItself(String decision) throws Exception {
    start("--authenticate_agents=true");
    send("PUT", "/agents/agent", AGENT, "agent");
    assertThat(send("DELETE", "/agents/agent", "", "agent").status()).isEqualTo(200);
    send("PUT", "/agents/agent", AGENT, "agent");
    send("POST", "/agents/agent/" + decision, "", "operator");
    assertThat(send("DELETE", "/agents/agent", "", "agent").status()).isEqualTo(409);
    assertThat(send("DELETE", "/agents/agent", "", "operator").status()).isEqualTo(200);
  }

  @Test
  void aSecretInAnotherCaseIsRefusedOnAConnectionThatSentTheRightOne() throws Exception {
    start("--authenticate_agents=true");
    // Jetty begins to cache the headers of a connection with its second request.
    for (int n = 0; n < 5; n++) {
      assertThat(send("PUT", "/agents/agent", AGENT, "agent").status()).isIn(200, 201);
    }
    String wrong = "Bearer " + keys.secret("agent").toUpperCase(Locale.ROOT);
    assertThat(master.send("/agents/agent", "PUT", AGENT, "Authorization", wrong).status())
        .isEqualTo(401);
  }

  /** The stage in which a cluster is: nobody is locked out, and it is seen who would be. */
  @Test
  void unenforcedViolationIsAllowedAndCounted() throws Exception {
    start();
    assertThat(master.put("/agents/a", AGENT).status()).isEqualTo(201);
    assertThat(send("PUT", "/agents/b", AGENT, "agent").status()).isEqualTo(201);
    assertThat(
            master
                .send("/agents/c", "PUT", AGENT, "Authorization", "Bearer of-another-master")
                .status())
        .isEqualTo(201);
    send("PUT", "/agents/agent", AGENT, "agent");
    assertThat(metric("http/tolerated")).as("with this question").isEqualTo(4);
    assertThat(metric("http/refused")).isZero();
    assertThat(master.post("/agents/a/gone").status()).isEqualTo(200);
    assertThat(principal("a")).isEqualTo("anonymous");
  }

  @Test
  void aSecretIsExchangedWithoutARestart() throws Exception {
    start("--authenticate_http_readonly=true");
    String old = keys.header("reader").orElseThrow();
    assertThat(send("GET", "/agents", "", "reader").status()).isEqualTo(200);
    keys.add("reader", "reader");
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> send("GET", "/agents", "", "reader").status() == 200);
    Response late = master.send("/agents", "GET", "", "Authorization", old);
    assertThat(late.status()).isEqualTo(401);
    assertThat(late.error()).isEqualTo("the secret is unknown");

    Files.writeString(directory.resolve("credentials"), "nonsense\n");
    assertThat(send("GET", "/agents", "", "reader").status()).as("what was read").isEqualTo(200);
  }

  @Test
  void passwordAttemptsAreThrottledAfterTen() throws Exception {
    String hash = BCrypt.hashpw("correct horse", BCrypt.gensalt(4));
    keys.line("alice", "alice administrator " + hash);
    start("--authenticate_http_readwrite=true");
    assertThat(login("alice", "correct horse").status()).isEqualTo(200);
    List<Integer> statuses = new ArrayList<>();
    for (int i = 0; i < 11; i++) {
      statuses.add(login("alice", "guess " + i).status());
    }
    assertThat(statuses.subList(0, 10)).containsOnly(401);
    Response later = login("alice", "correct horse");
    assertThat(later.status()).isEqualTo(429);
    assertThat(Integer.parseInt(later.headers().get("Retry-After").get(0))).isBetween(1, 7);
    assertThat(login("nobody", "x").status()).as("another name").isEqualTo(401);
    assertThat(login("operator", keys.secret("operator")).status()).isEqualTo(200);
  }

  @Test
  void membersAreChangedFromThisMachineAlone() throws Exception {
    start("--local_administration=true");
    assertThat(master.send("/upgrade", "POST", "").status()).isEqualTo(200);
    Response handedOn = master.send("/upgrade", "POST", "", "X-Forwarded-For", "192.0.2.1");
    assertThat(handedOn.status()).isEqualTo(403);
    assertThat(handedOn.error()).contains("--local_administration");
    assertThat(send("POST", "/upgrade", "", "administrator", "Forwarded", "for=192.0.2.1").status())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "Origin,http://evil.example,403",
    "Origin,null,403",
    "Sec-Fetch-Site,cross-site,403",
    "Sec-Fetch-Site,same-site,403",
    "Sec-Fetch-Site,same-origin,201",
    "Sec-Fetch-Site,none,201",
  })
  void aWebPageOfAnotherOriginChangesNothing(String header, String value, int status)
      throws Exception {
    start();
    Response response = master.send("/agents/w", "PUT", AGENT, header, value);
    assertThat(response.status()).isEqualTo(status);
    assertThat(master.send("/agents", "GET", "", header, value).status()).isEqualTo(200);
    String own = master.address().toString();
    assertThat(master.send("/agents/own", "PUT", AGENT, "Origin", own).status()).isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--authenticate_agents=true",
        "--authenticate_http_readonly=perhaps",
        "--credentials=/nowhere/at/all",
        "--tls_cert=/nowhere/at/all",
      })
  void flagsThatLockEverybodyOutAreRefused(String flag) {
    assertThatThrownBy(
            () -> RunningMaster.start(StorageCatalog.discover(), "--registry=in_memory", flag))
        .isInstanceOf(UsageException.class);
  }

  @Test
  void aBrokenLineIsNamedAndItsSecretIsNot() throws Exception {
    keys.line("bob", "bob operator my-password");
    assertThatThrownBy(this::start)
        .hasMessageContaining("line 5 of ")
        .hasMessageContaining("registrar credential")
        .hasMessageNotContaining("my-password");
  }

  private void start(String... flags) throws Exception {
    String[] all = java.util.Arrays.copyOf(flags, flags.length + 2);
    all[flags.length] = "--registry=in_memory";
    all[flags.length + 1] = keys.flag();
    master = RunningMaster.start(StorageCatalog.discover(), all);
  }

  private Response send(String method, String path, String body, String caller, String... more) {
    String[] headers = java.util.Arrays.copyOf(more, more.length + 2);
    headers[more.length] = "Authorization";
    headers[more.length + 1] = keys.header(caller).orElseThrow();
    return master.send(path, method, body, headers);
  }

  private Response login(String name, String secret) {
    byte[] both = (name + ":" + secret).getBytes(StandardCharsets.UTF_8);
    return master.send(
        "/weights",
        "PUT",
        "{\"weights\":[]}",
        "Authorization",
        "Basic " + Base64.getEncoder().encodeToString(both));
  }

  private String principal(String agent) {
    return master.get("/history?agent=" + agent).json().at("/entries/0/principal").asText();
  }

  private long metric(String name) {
    return master.get("/metrics/snapshot").json().path(name).asLong(-1);
  }
}
