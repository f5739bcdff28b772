package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Long lists in the console, while they change. */
@Tag("slow")
class ConsoleListsTest extends ConsoleFixture {
  @Test
  void eachLastingAgentIsMetOnceWhileOthersComeAndGo() {
    List<String> lasting = IntStream.range(100, 260).mapToObj(n -> "m" + n).toList();
    lasting.forEach(id -> register(id, "h"));
    IntStream.range(0, 7).forEach(n -> register("a" + n, "h"));
    open("agents", "1–50 of 167");
    List<String> met = new ArrayList<>(rows());
    for (int page = 1; page < 4; page++) {
      String next =
          browser.run("[...document.links].find(it => it.innerText === 'Next').hash").asText();
      for (int n = 0; n < 7; n++) {
        if (page == 1) {
          assertThat(master.delete("/agents/a" + n).status()).isEqualTo(200);
        } else {
          register("b" + page + n, "h");
        }
      }
      browser.open(master.address() + "/" + next);
      await().until(() -> browser.run("main.dataset.shows").asText().equals(next));
      met.addAll(rows());
    }
    assertThat(met.stream().filter(id -> id.startsWith("m"))).containsExactlyElementsOf(lasting);
    browser.awaitText("158–174 of 174");
    browser.press("Previous");
    browser.awaitText("108–157 of 174");
  }

  @Test
  void theHistoryIsFilteredAndPagedAndAnAgentsPageLeadsThere() {
    register("a1", "h");
    schedule("2137-01-05T17:00:00Z", "r1");
    assertThat(
            master
                .send(
                    "/machine/down",
                    "POST",
                    "[{\"hostname\":\"r1\"}]",
                    "X-Registrar-Principal",
                    "zoe")
                .status())
        .isEqualTo(200);
    for (int n = 0; n < 60; n++) {
      post("/agents/a1/deactivate", "");
      post("/agents/a1/reactivate", "");
    }
    open("agents/a1", "These are the latest 100.");
    browser.press("All 120 entries");
    browser.awaitText("1–100 of 120");
    browser.press("Next");
    browser.awaitText("101–120 of 120");
    browser.run("location.reload()");
    browser.press("Previous");
    browser.awaitText("1–100 of 120");
    browser.run("history.back()");
    browser.awaitText("101–120 of 120");

    open("history?kind=machine&id=R1", "1–2 of 2");
    browser.type("caller", "zoe");
    assertThat(browser.awaitText("1–1 of 1")).contains("machine down");
    browser.type("since", "2037-07-01T00:00");
    browser.awaitText("none of 0");
    assertThat(browser.run("location.hash").asText()).contains("since=2037-07-01T07%3A00");
  }

  @Test
  void selectionAndFocusSurviveANewEntry() {
    register("a1", "h");
    post("/agents/a1/deactivate", "");
    open("history", "agent deactivated");
    browser.run(
        "document.querySelector('td a').focus(); getSelection().selectAllChildren(document.querySelector('[data-name=Action] div'))");
    post("/agents/a1/reactivate", "");
    browser.awaitText("agent reactivated");
    assertThat(browser.run("getSelection() + '/' + document.activeElement.innerText").asText())
        .isEqualTo("agent deactivated/a1");
  }

  @Test
  void aTileLeadsToAsManyAgentsAsItCounts() {
    for (String id : List.of("a1", "a2")) {
      register(id, "h");
      post("/agents/" + id + "/drain", "");
    }
    post("/agents/a2/drained", "");
    open("overview", "draining or drained\n2");
    browser.run(
        "[...document.querySelectorAll('dt')].find(it => it.innerText === 'draining or drained').nextSibling.firstChild.click()");
    browser.awaitText("1–2 of 2");
  }

  @Test
  void idsDoNotLookAlikeOrDisturbTheTable() {
    for (String id : List.of("a b", "a  b", "a b ", "a\u00a0b", "a\u202eb", "x".repeat(500))) {
      register(id, "host.example.org");
    }
    assertThat(open("agents", "1–6 of 6"))
        .contains("a b\n", "a␣␣b", "a b␣", "a\\u00a0b", "a\\u202eb");
    assertThat(browser.run("document.querySelector('td').offsetWidth").asInt()).isLessThan(600);
    assertThat(open("records/agent", "Records of kind"))
        .contains("\"id\":\"a\\u202eb\"")
        .doesNotContain("\u202e");
  }

  private static List<String> rows() {
    return browser
        .run("[...document.querySelectorAll('tbody tr')].map(it => it.dataset.key).join('\\n')")
        .asText()
        .lines()
        .toList();
  }
}
