package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console changes only what was confirmed, and says what has happened. */
@Tag("slow")
class ConsoleMaintenanceTest extends ConsoleFixture {
  private static final String LATER = "2137-01-05T17:00:00Z";

  @Test
  void aCancellationLeavesTheMachinesThatHaveJoinedTheSchedule() {
    schedule(LATER, "r1");
    open("maintenance", "r1");
    browser.press("Cancel maintenance…");
    schedule(LATER, "r1", "r2", "r3");
    browser.press("Cancel its maintenance");
    browser.awaitText("The maintenance of r1 is cancelled.");
    assertThat(scheduled("hostname")).containsExactly("r2", "r3");

    assertThat(open("history", "maintenance cancelled"))
        .containsSubsequence(
            "maintenance cancelled",
            "r1",
            "from 2137-01-05 09:00:00 PST",
            "maintenance scheduled",
            "r2 r3");
    assertThat(
            browser
                .run("[...document.querySelectorAll('td a')].map(it => it.innerText).join()")
                .asText())
        .isEqualTo("r2,r3");
  }

  @Test
  void nothingIsDoneToWhatHasChangedSinceTheQuestion() {
    schedule(LATER, "r1");
    open("maintenance", "r1");
    browser.press("Cancel maintenance…");
    schedule("2138-01-05T17:00:00Z", "r1");
    browser.press("Cancel its maintenance");
    browser.awaitText("has changed since the dialog was opened");
    assertThat(scheduled("hostname")).containsExactly("r1");
    browser.press("Cancel");
    browser.awaitText("2138-01-05");
    browser.press("Take down…");
    register("new", "r1");
    browser.press("Take machine down");
    browser.awaitText("has changed since the dialog was opened");
    assertThat(scheduled("hostname")).containsExactly("r1");
    browser.press("Cancel");

    register("a1", "h");
    post("/agents/a1/unreachable", "");
    open("agents/a1", "Agent history");
    browser.press("Mark gone…");
    register("a1", "h");
    browser.press("Mark agent gone");
    browser.awaitText("has changed since the dialog was opened");
    assertThat(master.get("/agents/a1").json().at("/agent/state").asText()).isEqualTo("REGISTERED");
  }

  @Test
  void twoSchedulesFromOneDrawingOfThePageBothStay() {
    open("maintenance", "No machines");
    browser.delay(Duration.ofMillis(200));
    browser.run( // so that the page is not drawn again
        """
        window.ask = fetch;
        window.fetch = (url, how) => url.pathname === "/master" ? new Promise(() => {}) : ask(url, how);
        """);
    for (String host : List.of("r1", "r2")) {
      enter(host, "2137-01-05T09:00", "");
      browser.awaitText(host + " is scheduled");
    }
    assertThat(scheduled("hostname")).containsExactly("r1", "r2");
  }

  @Test
  void timesAreThoseOfTheBrowsersZoneOnBothSidesOfAChangeOfTheClocks() {
    open("maintenance", "times in America/Los_Angeles");
    enter("r1", "2037-03-07T09:00", "0.5");
    browser.awaitText("r1 is scheduled for maintenance from 2037-03-07 09:00:00 PST");
    enter("r2", "2037-03-08T02:30", "2.0");
    browser.awaitText("There is no 2037-03-08 02:30 in America/Los_Angeles.");
    browser.type("start", "2037-03-08T09:00");
    browser.press("Schedule");
    assertThat(browser.awaitText("2 h\n"))
        .containsSubsequence(
            "2037-03-07 09:00:00 PST (in ", "30 min", "2037-03-08 09:00:00 PDT (in ");
    assertThat(scheduled("start")).containsExactly("2037-03-07T17:00:00Z", "2037-03-08T16:00:00Z");
  }

  @Test
  void aRefusalKeepsTheDialogAndItsInput() {
    schedule(LATER, "r1");
    open("maintenance", "r1");
    enter("r1", "2020-01-05T09:00", "1");
    browser.awaitText("That window is over");
    browser.type("start", "20271-01-05T09:00");
    assertThat(browser.run("document.querySelector('dialog form').checkValidity()").asBoolean())
        .isFalse();
    browser.type("start", "2137-01-05T09:00");
    browser.press("Schedule");
    browser.awaitText("is in the schedule 'shared' already");
    assertThat(browser.run("document.querySelector('dialog[open] [name=hours]').value").asText())
        .isEqualTo("1");
  }

  @Test
  void aHostWithoutAgentsIsPointedOut() {
    register("a1", "rack-1");
    open("maintenance", "No machines");
    enter("rakc-1", "2137-01-05T09:00", "");
    browser.awaitText("PST. It has no agent; check its name.");
    browser.press("Take down…");
    browser.press("Take machine down");
    browser.awaitText("rakc-1 is down, but had no agent");
  }

  @Test
  void anAgentsPageKnowsItsMachineAsTheMasterDoes() {
    register("a1", "2001:DB8::1");
    post("/agents/a1/unreachable", "");
    String machine = "{\"ip\":\"2001:db8:0::1\"}";
    String body = "{\"windows\":[{\"machines\":[%s],\"unavailability\":{\"start\":\"%s\"}}]}";
    assertThat(master.put("/maintenance/schedule", body.formatted(machine, LATER)).status())
        .isEqualTo(200);
    open("agents/a1", "is scheduled for maintenance from 2137-01-05 09:00:00 PST");
    assertThat(open("maintenance?search=DB8", "Window begins")).doesNotContain("none");
    open("agents/a1", "Agent history");
    post("/machine/down", "[" + machine + "]");
    assertThat(browser.awaitText("2001:db8:0::1 is down for maintenance.")).doesNotContain("2137");
  }

  @Test
  void aCancellationThatAnEarlierReleaseHasStoredIsCalledOne() {
    open("maintenance", "No machines");
    JsonNode shown =
        browser.run(
            """
            import("/console/maintenance.js").then(it => it.maintenanceEntry(
              {action: "maintenance scheduled", subjects: ["old"], detail: "0 windows, 0 machines"}))
            """);
    assertThat(shown.toString())
        .isEqualTo(
            "{\"action\":\"maintenance cancelled\",\"subjects\":[],\"detail\":\"all of the schedule 'old'\"}");
  }

  private static void enter(String host, String start, String hours) {
    await().until(() -> browser.run("document.querySelector('dialog') === null").asBoolean());
    browser.press("Schedule maintenance…");
    browser.type("hostname", host);
    browser.type("start", start);
    browser.type("hours", hours);
    browser.press("Schedule");
  }

  private List<String> scheduled(String field) {
    return master.get("/maintenance/status").json().get("draining").findValuesAsText(field);
  }
}
