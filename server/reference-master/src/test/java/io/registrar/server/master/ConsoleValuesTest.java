package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console offers what the master allows, shows values whole, and finds what it shows. */
@Tag("slow")
class ConsoleValuesTest extends ConsoleFixture {
  @Test
  void anAgentOffersOnlyWhatTheMasterAllows() {
    register("a1", "h");
    post("/agents/a1/drain", "");
    assertThat(open("agents/a1", "cannot be reactivated until it is drained"))
        .contains("Mark gone…", "Schedule maintenance…")
        .doesNotContain("Reactivate…", "Deactivate…");

    schedule("2137-01-05T17:00:00Z", "h");
    post("/agents/a1/drained", "");

    assertThat(browser.awaitText("Reactivate…")).doesNotContain("Schedule maintenance…");
    browser.press("Reactivate…");
    browser.press("Reactivate agent");
    browser.awaitText("a1 is reactivated.");
  }

  @Test
  void bringingUpNamesTheEntryThatStillHoldsTheMachine() {
    String machines =
        """
        [{"hostname":"r1"},{"hostname":"r1","ip":"10.0.0.1"},{"ip":"2001:db8::e"},{"ip":"2001:0DB8::E"}]""";
    scheduleAll(machines);
    post("/machine/down", machines);

    assertThat(bringUp("r1")).contains("still down as r1 at 10.0.0.1").doesNotContain("is up");
    assertThat(bringUp("@2001:db8::e")).contains("still down as 2001:0DB8::E");
    assertThat(bringUp("r1@10.0.0.1")).isEqualTo("r1 at 10.0.0.1 is up.");
  }

  private String bringUp(String key) {
    browser.open("about:blank");
    open("maintenance", "Bring up…");
    browser.run("document.querySelector('tr[data-key=\"" + key + "\"] button').click()");
    browser.press("Bring machine up");
    return await()
        .atMost(BrowserPage.PATIENCE)
        .until(() -> browser.run("result.innerText").asText(), text -> !text.isEmpty());
  }

  @Test
  void aMachineIsFoundInAnySpelling() {
    scheduleAll("[{\"hostname\":\"r1\",\"ip\":\"2001:0DB8::C\"},{\"hostname\":\"r2\"}]");
    open("maintenance", "r2");
    for (String search :
        List.of("2001:DB8::C", "[2001:db8:0::c]", "2001:0db8", "R1", "r1 at 2001:0DB8::C")) {
      assertThat(found("search", search))
          .as(search)
          .contains("r1 at 2001:0DB8::C")
          .doesNotContain("r2");
    }
  }

  @Test
  void anIdIsFoundAsItIsShown() {
    Map<String, String> shown =
        Map.of("a  b", "a␣␣b", " b", "␣b", "a\u00a0b", "a\\u00a0b", "a\\u00a0b", "a\\u005cu00a0b");
    shown.keySet().forEach(id -> register(id, "h"));
    for (String page : List.of("records/agent", "agents")) {
      open(page, "1–4 of 4");
      shown.forEach(
          (id, text) -> {
            found("search", text);
            assertThat(
                    browser
                        .run(
                            "[...document.querySelectorAll('td:first-child')].map(it => it.innerText).join('|')")
                        .asText()
                        .split("[|]"))
                .contains(text)
                .hasSize(id.equals(" b") ? 2 : 1);
          });
    }
  }

  @Test
  void numbersAndAddressesAreShownWhole() {
    String agent =
        """
        {"hostname":"2001:db8::c","port":5051,"resources":{"cpus":127.5,"gpus":0.004}}""";
    assertThat(master.put("/agents/a1", agent).status()).isEqualTo(201);
    assertThat(open("agents/a1", "Agent history"))
        .contains("127.5 cpus, 0.004 gpus", "[2001:db8::c]:5051");
    open("agents", "1–1 of 1");
    browser.awaitText("127.5 cpus, 0.004 gpus");
  }

  @Test
  void theHistoryShowsTheMachineThatIsLookedForAndOffersItsKinds() {
    scheduleAll(
        "[{\"ip\":\"1.0.0.1\"},{\"ip\":\"1.0.0.2\"},{\"ip\":\"1.0.0.3\"},{\"ip\":\"2001:0DB8::C\"},{\"hostname\":\"r9\"}]");
    assertThat(open("history", "and 2 more")).doesNotContain("r9");
    assertThat(found("id", "R9")).contains("r9 ");
    assertThat(found("id", "2001:db8::c")).contains("@2001:0DB8::C");

    assertThat(open("history?kind=Machine", "none of 0")).contains("Machine (unknown)");
    browser.type("kind", "machine");
    browser.awaitText("1–1 of 1");
  }

  private void scheduleAll(String machines) {
    String body =
        """
        {"windows":[{"machines":%s,"unavailability":{"start":"2137-01-05T17:00:00Z"}}]}"""
            .formatted(machines);
    assertThat(master.put("/maintenance/schedule", body).status()).isEqualTo(200);
  }

  private String found(String field, String text) {
    String before = browser.run("location.hash").asText();
    browser.type(field, text);
    await()
        .atMost(BrowserPage.PATIENCE)
        .until(() -> !browser.run("main.dataset.shows").asText().equals(before));
    return browser.run("main.innerText").asText();
  }
}
