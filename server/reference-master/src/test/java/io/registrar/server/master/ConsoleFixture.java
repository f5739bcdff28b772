package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A browser in Los Angeles, and a new master for each test. Needs {@code chromium}. */
@Timeout(120)
abstract class ConsoleFixture {
  static Browser browser;

  final RunningMaster master = RunningMaster.inMemory();

  @BeforeAll
  static void startBrowser(@TempDir Path profile) throws Exception {
    browser = Browser.start(profile);
    browser.liveIn("America/Los_Angeles");
    browser.resize(1400, 900);
  }

  @AfterEach
  void nothingWasHeldAgainstThePage() throws Exception {
    try (master) {
      browser.delay(Duration.ZERO);
      browser.open("about:blank");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @AfterAll
  static void stopBrowser() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  final String open(String page, String text) {
    browser.open(master.address() + "/#/" + page);
    return browser.awaitText(text);
  }

  final void register(String id, String hostname) {
    String body = "{\"hostname\":\"" + hostname + "\",\"port\":5051}";
    assertThat(
            master.put("/agent?id=" + URLEncoder.encode(id, StandardCharsets.UTF_8), body).status())
        .isIn(200, 201);
  }

  /** Replaces the schedule {@code shared} by one window. */
  final void schedule(String start, String... hosts) {
    String machines =
        Stream.of(hosts)
            .map(host -> "{\"hostname\":\"" + host + "\"}")
            .collect(Collectors.joining(","));
    String body =
        """
        {"name":"shared","windows":[{"machines":[%s],"unavailability":{"start":"%s"}}]}"""
            .formatted(machines, start);
    assertThat(master.put("/maintenance/schedule", body).status()).isEqualTo(200);
  }

  final void post(String path, String body) {
    assertThat(master.post(path, body).status()).isEqualTo(200);
  }
}
