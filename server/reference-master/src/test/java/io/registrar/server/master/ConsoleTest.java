package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.spi.StorageCatalog;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console in a real browser, at a leader and at a standby. Needs {@code chromium}. */
@Tag("slow")
@Timeout(120)
class ConsoleTest {
  private static final String MARKUP = "<img src=x onerror=document.title='taken'>";

  @TempDir private static Path directory;
  private static Browser browser;
  private static RunningMaster leader;
  private static RunningMaster standby;
  private static Keys keys;

  @BeforeAll
  static void start() throws Exception {
    browser = Browser.start(Files.createDirectory(directory.resolve("profile")));
    keys = Keys.ofEachRole(directory.resolve("credentials"));
    StorageCatalog storages = StorageCatalog.of(List.of(new ElectingProvider()));
    String[] flags = {"--registry=electing", keys.flag(), "--authenticate_http_readwrite=true"};
    leader = RunningMaster.start(storages, flags).awaitLeads();
    standby = RunningMaster.start(storages, flags);
    for (int n = 1; n <= 60; n++) {
      register("agent-" + n, "host-" + n % 7, "r" + n % 3);
    }
    register("a/b " + MARKUP, MARKUP, MARKUP);
    String operator = keys.header("operator").orElseThrow();
    String drain = "/agent/drain?id=" + query("a/b " + MARKUP);
    assertThat(leader.send(drain, "POST", "", "Authorization", operator).status()).isEqualTo(200);
  }

  private static void register(String id, String hostname, String rack) {
    register(id, hostname, rack, 201);
  }

  private static void register(String id, String hostname, String rack, int status) {
    String body =
        "{\"hostname\":\"%s\",\"port\":5051,\"attributes\":{\"rack\":\"%s\"}}"
            .formatted(hostname, rack);
    assertThat(leader.put("/agent?id=" + query(id), body).status()).isEqualTo(status);
  }

  private static String query(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @BeforeEach
  void nobodyHasLoggedIn() {
    browser.sendWith(Map.of());
  }

  @AfterEach
  void nothingWasHeldAgainstThePage() {
    assertThat(browser.complaints()).isEmpty();
    assertThat(browser.run("document.title").asText()).isNotEqualTo("taken");
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable open : new AutoCloseable[] {browser, standby, leader}) {
      if (open != null) {
        open.close();
      }
    }
  }

  @Test
  void theFirstPageSaysWhoLeadsAndHowManyAgentsThereAre() {
    browser.open(leader.address() + "/");
    assertThat(browser.awaitText("Recent changes"))
        .contains("leader", "registered\n61", "Agents registered", "agent draining")
        .contains("electing storage has no member list");
  }

  @Test
  void agentsAreFoundAsSomebodyTypesAndPagedThrough() {
    browser.open(leader.address() + "/#/agents");
    browser.awaitText("1–50 of 61");
    browser.press("Next");
    browser.awaitText("51–61 of 61");
    browser.type("search", "AGENT-1");
    browser.awaitText("1–11 of 11");
    assertThat(browser.run("document.activeElement.name").asText()).isEqualTo("search");
    browser.open(leader.address() + "/#/agents?attribute=rack%3Dr1&machine=HOST-1");
    browser.awaitText("1–3 of 3");
  }

  @Test
  void aChangeShowsWithoutPollingAndAlsoWithoutAStream() {
    browser.open(leader.address() + "/?#/agents/agent-60");
    browser.awaitText("Agent history");
    browser.run(
        """
        window.later = setTimeout;
        window.setTimeout = (task, millis) => millis > 1000 ? 0 : later(task, millis);
        """);
    for (String rack : List.of("first", "second")) { // one poll may have been scheduled already
      register("agent-60", "host-4", rack, 200);
      browser.awaitText("rack=" + rack);
    }
    browser.block("*/watch*");
    browser.open(leader.address() + "/#/agents/agent-60");
    browser.awaitText("Agent history");
    register("agent-60", "host-4", "r0", 200);
    browser.awaitText("rack=r0");
    browser.block();
  }

  @Test
  void recordContentIsEscaped() {
    browser.open(leader.address() + "/#/agents?search=img");
    browser.awaitText("1–1 of 1");
    browser.press("a/b " + MARKUP);
    assertThat(browser.awaitText("Agent history"))
        .contains("Agent a/b " + MARKUP, "rack=" + MARKUP, "agent draining");
  }

  @Test
  void loggedInUserDeactivatesAnAgentAfterConfirming() {
    browser.open(leader.address() + "/#/agents/agent-7");
    assertThat(browser.awaitText("Log in to make changes")).contains("Deactivate…");
    assertThat(browser.run("document.querySelector('.actions button').disabled").asBoolean())
        .isTrue();
    browser.sendWith(Map.of("Authorization", keys.header("operator").orElseThrow()));
    browser.awaitText("logged in as operator");
    browser.press("Deactivate…");
    browser.awaitText("Deactivate agent-7?");
    browser.press("Cancel");
    browser.press("Deactivate…");
    assertThat(deactivated()).as("it was only asked").isFalse();
    browser.press("Deactivate agent");
    browser.awaitText("agent-7 is deactivated.");
    assertThat(deactivated()).isTrue();
    await().untilAsserted(() -> assertThat(browser.awaitText("Reactivate…")).contains("operator"));
    assertThat(leader.get("/history?agent=agent-7").json().at("/entries/0/principal").asText())
        .isEqualTo("operator");
  }

  @Test
  void aLoginKeepsThePageAndItsFilters() {
    browser.open(leader.address() + "/#/agents?machine=host-1");
    browser.awaitText("1–9 of 9");
    String login =
        browser.run("[...document.links].find(it => it.innerText === 'Log in').href").asText();
    browser.sendWith(Map.of("Authorization", keys.header("operator").orElseThrow()));
    browser.open(login);
    browser.awaitText("logged in as operator");
    browser.awaitText("1–9 of 9");
  }

  private static boolean deactivated() {
    return leader.get("/agents/agent-7").json().at("/agent/deactivated").asBoolean();
  }

  @Test
  void aStandbyShowsItsCopyAndItsAgeAndWhereTheLeaderIs() {
    browser.open(standby.address() + "/#/agents/agent-3");
    assertThat(browser.awaitText("Showing a cached copy"))
        .contains("standby", "s old", "The leader is at " + leader.address())
        .contains("Make changes on the leader", "rack=r0");
    browser.open(standby.address() + "/#/overview");
    assertThat(browser.awaitText("Recent changes"))
        .contains("registered\n61", "has no member list");
  }

  @Test
  void pagesFitAPhoneScreen() {
    browser.resize(390, 800);
    for (String page : List.of("overview", "agents", "agents/agent-3", "maintenance", "history")) {
      browser.open(leader.address() + "/#/" + page);
      browser.awaitText(page.equals("agents/agent-3") ? "Agent agent-3" : page.substring(1));
      assertThat(browser.run("document.documentElement.scrollWidth").asInt())
          .as(page)
          .isLessThanOrEqualTo(390);
    }
    browser.resize(1400, 900);
  }
}
