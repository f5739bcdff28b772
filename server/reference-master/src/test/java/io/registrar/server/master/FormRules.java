package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A form keeps what was typed, and agrees with its list, in any browser. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class FormRules {
  private BrowserPage browser;
  private RunningMaster master;

  abstract BrowserPage start(Path profile) throws Exception;

  @BeforeAll
  void fill(@TempDir Path profile) throws Exception {
    browser = start(profile);
    master = RunningMaster.inMemory();
    for (int n = 100; n < 160; n++) {
      assertThat(master.put("/agents/a" + n, RunningMaster.AGENT).status()).isEqualTo(201);
    }
    assertThat(master.post("/agents/a101/deactivate").status()).isEqualTo(200);
    String schedule =
        """
        {"windows":[{"machines":[{"hostname":"r1"}],"unavailability":{"start":"2137-01-05T17:00:00Z"}}]}""";
    assertThat(master.put("/maintenance/schedule", schedule).status()).isEqualTo(200);
  }

  @AfterEach
  void nothingWasHeldAgainstThePage() {
    browser.open("about:blank");
    assertThat(browser.complaints()).isEmpty();
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable open : new AutoCloseable[] {browser, master}) {
      if (open != null) {
        open.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "history, id, none of 0",
    "agents, search, none of 0",
    "records/agent, search, none of 0",
    "maintenance, search, 'Scheduled\n\nNo machines'"
  })
  void afterBackTheFormAgreesWithTheList(String page, String field, String nothing) {
    go(page);
    go(page + "?" + field + "=1");
    focus(field);
    browser.keys("xy");
    await().atMost(BrowserPage.PATIENCE).until(() -> shown().contains("xy"));
    browser.awaitText(nothing);

    browser.run("history.back()");

    awaitShown("#/" + page);
    assertThat(valueOf(field)).isEmpty();
    assertThat(browser.awaitText("")).doesNotContain(nothing);
  }

  @Test
  void aRefreshErasesNoFilterThatHasYetToApply() {
    go("history");
    // The form applies its filters later than any refresh comes.
    browser.run(
        """
        window.later = setTimeout;
        window.setTimeout = (task, millis) => millis === 250 ? (window.apply = task, 0) : later(task, millis);
        undefined""");
    focus("id");
    browser.keys("a101\tanonymous");
    awaitRefresh();

    browser.run("apply()");

    awaitShown("#/history?id=a101&caller=anonymous");
    assertThat(valueOf("id")).isEqualTo("a101");
    assertThat(browser.awaitText("1–1 of 1")).contains("agent deactivated");
    assertThat(browser.run("document.activeElement.name").asText()).isEqualTo("caller");
  }

  @Test
  void aDateWithoutATimeStaysAndIsMarkedAsNotApplied() {
    go("history");
    focus("since");
    browser.keys("01052137");
    focus("id");
    browser.keys("a101");
    awaitShown("#/history?id=a101");
    awaitRefresh();

    assertThat(browser.run("document.querySelector('[name=since]').validity.badInput").asBoolean())
        .isTrue();
    assertThat(
            browser
                .run(
                    "getComputedStyle(document.querySelector('[name=since]').previousSibling, '::after').content")
                .asText())
        .contains("not applied");
  }

  @Test
  void aChoiceSurvivesARefresh() {
    go("agents");
    browser.type("state", "deactivated");
    focus("search");
    awaitShown("#/agents?state=deactivated");
    awaitRefresh();

    assertThat(valueOf("state")).isEqualTo("deactivated");
    browser.awaitText("1–1 of 1");
  }

  @Test
  void backClosesADialogAndReturnsToTheRow() {
    go("agents");
    browser.run("document.querySelector('[data-key=a140]').scrollIntoView()");
    int top = browser.run("Math.round(scrollY)").asInt();
    assertThat(top).isPositive();
    browser.press("a140");
    awaitShown("#/agents/a140");
    assertThat(browser.run("scrollY").asInt()).isZero();
    browser.press("Deactivate…");
    browser.awaitText("Deactivate a140?");

    browser.run("history.back()");

    awaitShown("#/agents");
    assertThat(browser.run("document.querySelectorAll('dialog[open]').length").asInt()).isZero();
    assertThat(browser.run("Math.round(scrollY)").asInt()).isEqualTo(top);
    go("frameworks");
    go("agents");
    assertThat(browser.run("scrollY").asInt()).as("after a link").isZero();
  }

  private void go(String page) {
    browser.open(master.address() + "/#/" + page);
    awaitShown("#/" + page);
  }

  private String shown() {
    return browser.run("document.getElementById('main')?.dataset.shows ?? ''").asText();
  }

  private void awaitShown(String hash) {
    await().atMost(BrowserPage.PATIENCE).until(this::shown, hash::equals);
  }

  private void awaitRefresh() {
    String hash = shown();
    browser.run("delete main.dataset.shows");
    awaitShown(hash);
  }

  private void focus(String field) {
    browser.run("document.querySelector('[name=" + field + "]').focus()");
  }

  private String valueOf(String field) {
    return browser.run("document.querySelector('[name=" + field + "]').value").asText();
  }
}
