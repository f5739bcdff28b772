package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.UnavailableException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** In an outage the console says what it knows, and calls the rest unknown. */
@Tag("slow")
@Timeout(240)
class ConsoleOutageTest {
  private static final String NOTE_ALL_STATES =
      """
      window.seen = "";
      new MutationObserver(() => seen += `\\n${master.innerText} ${notice.innerText}`)
        .observe(document.body, {subtree: true, childList: true, characterData: true});
      undefined""";

  private static Browser browser;

  @TempDir private Path directory;
  private final List<RunningMaster> masters = new ArrayList<>();
  private final List<String> members =
      IntStream.range(0, 3).mapToObj(n -> "127.0.0.1:" + FreePorts.next()).toList();

  @BeforeAll
  static void startBrowser(@TempDir Path profile) throws Exception {
    browser = Browser.start(profile);
    browser.resize(1400, 900);
  }

  @AfterEach
  void nothingWasHeldAgainstThePage() {
    browser.sendWith(Map.of());
    browser.open("about:blank");
    masters.forEach(RunningMaster::close);
    assertThat(browser.complaints()).isEmpty();
  }

  @AfterAll
  static void stopBrowser() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  void aSecondFailureAfterAFailoverAndAStartWithoutAMajority() throws Exception {
    for (int id = 1; id <= 3; id++) {
      member(id);
    }
    RunningMaster first = awaitLeader(masters);
    List<RunningMaster> others = masters.stream().filter(it -> it != first).toList();
    assertThat(first.put("/agents/a1", RunningMaster.AGENT).status()).isEqualTo(201);
    for (RunningMaster standby : others) {
      open(standby, "overview", "The leader is at " + first.address());
    }
    first.close();
    RunningMaster second = awaitLeader(others);
    open(second, "agents", "1–1 of 1");
    browser.run(NOTE_ALL_STATES);

    others.stream().filter(it -> it != second).forEach(RunningMaster::close);

    await().atMost(Duration.ofMinutes(2)).until(() -> title().startsWith("standby"));
    assertThat(browser.awaitText("No master leads")).contains("Showing a cached copy", "1–1 of 1");
    assertThat(browser.run("seen").asText())
        .doesNotContain("The leader is at", "no copy", "unreachable");

    second.close();
    // A commit that lacks its majority can keep the second's files open beyond its close.
    assertThat(open(member(masters.indexOf(first) + 1), "overview", "Last backup"))
        .contains("unknown, since this master has no copy", "It has no copy of the records")
        .doesNotContain("none yet", "no records", "No entries");
  }

  @Test
  void aLeaderThatCannotConfirmItsLeadSaysHowOldItsRecordsAre() throws Exception {
    FaultyProvider storage = new FaultyProvider();
    RunningMaster master =
        RunningMaster.start(
            StorageCatalog.of(List.of(storage)),
            "--registry=faulty",
            "--work_dir=" + directory,
            "--registry_store_timeout=5mins");
    masters.add(master);
    open(master, "agents", "none of 0");

    storage.injectInConfirmations(
        () -> {
          throw new UnavailableException("no route");
        });
    assertThat(browser.awaitText("cannot confirm that it still leads")).contains(" s old");
    assertThat(title()).startsWith("unconfirmed leader");

    storage.injectInConfirmations(FaultyProvider.NONE);
    await().atMost(BrowserPage.PATIENCE).until(() -> title().startsWith("leader"));
    assertThat(browser.awaitText("none of 0")).doesNotContain("cannot confirm");
  }

  @Test
  void backupsThatFailAreMarkedUntilOneSucceeds() throws Exception {
    Path backups = Files.writeString(directory.resolve("backups"), "a file");
    RunningMaster master =
        start("--registry=in_memory", "--backup_dir=" + backups, "--backup_interval=3secs");
    open(master, "overview", "Backups are failing");

    Files.delete(backups);

    await()
        .atMost(BrowserPage.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(browser.awaitText("Last backup"))
                    .doesNotContain("Backups are", "none yet"));
  }

  @Test
  void aDeadMasterShowsInTheTitleAndTheButtonsAndNoPageStandsForAnother() throws Exception {
    RunningMaster master = start("--registry=in_memory");
    assertThat(master.put("/agents/a1", RunningMaster.AGENT).status()).isEqualTo(201);
    open(master, "agents/a1", "Agent history");
    assertThat(enabledButtons()).isPositive();

    master.close();

    assertThat(browser.awaitText("unreachable")).contains("Agent a1", "Last updated");
    assertThat(title()).startsWith("unreachable");
    assertThat(enabledButtons()).isZero();
    browser.press("Frameworks");
    assertThat(browser.awaitText("Cannot load this page")).doesNotContain("Agent a1");
  }

  @Test
  void aRevokedLoginTakesTheValueOffThePage() throws Exception {
    Keys keys = Keys.ofEachRole(directory.resolve("credentials"));
    RunningMaster master =
        start("--registry=in_memory", keys.flag(), "--authenticate_http_readonly=true");
    assertThat(master.put("/agents/a1", RunningMaster.AGENT).status()).isEqualTo(201);
    browser.sendWith(Map.of("Authorization", keys.header("administrator").orElseThrow()));
    open(master, "records/agent/a1", "1024.5");

    keys.line("administrator", "");

    assertThat(browser.awaitText("Logged out"))
        .contains("Log in")
        .doesNotContain("1024.5", "unreachable");
    assertThat(title()).startsWith("logged out");
    assertThat(master.get("/master").headers().get("WWW-Authenticate"))
        .singleElement()
        .asString()
        .startsWith("Basic");
    assertThat(
            master
                .send("/master", "GET", "", "X-Requested-With", "registrar-console")
                .headers()
                .get("WWW-Authenticate"))
        .singleElement()
        .asString()
        .startsWith("Bearer");
  }

  @Test
  void aWrongPasswordGivesAPage() throws Exception {
    Keys keys = Keys.ofEachRole(directory.resolve("credentials"));
    RunningMaster master =
        start("--registry=in_memory", keys.flag(), "--authenticate_http_readonly=true");
    browser.cancelLogins();
    browser.sendWith(
        Map.of(
            "Authorization",
            "Basic "
                + Base64.getEncoder()
                    .encodeToString("reader:wrong".getBytes(StandardCharsets.UTF_8))));

    for (String page : List.of("/login", "/")) {
      browser.open("about:blank");
      browser.open(master.address() + page);
      assertThat(browser.awaitText("Not logged in"))
          .contains("password is wrong", "Log in")
          .doesNotContain("{");
    }
    browser.sendWith(Map.of("Authorization", keys.header("reader").orElseThrow()));
    browser.open(master.address() + "/?<b>x</b>=1");
    assertThat(browser.awaitText("Cannot open this page")).contains("<b>x</b>");
  }

  private RunningMaster member(int id) throws Exception {
    return start(
        "--work_dir=" + Files.createDirectories(directory.resolve("m" + id)),
        "--backup_dir=" + directory.resolve("backups" + id),
        "--log_replica_id=" + id,
        "--log_listen=" + members.get(id - 1),
        "--log_members="
            + IntStream.range(0, 3)
                .mapToObj(n -> (n + 1) + "@" + members.get(n))
                .collect(Collectors.joining(",")),
        "--log_auto_initialize=true");
  }

  private RunningMaster start(String... flags) throws Exception {
    RunningMaster master = RunningMaster.start(StorageCatalog.discover(), flags);
    masters.add(master);
    return master;
  }

  private static RunningMaster awaitLeader(List<RunningMaster> among) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> among.stream().filter(RunningMaster::leads).toList(), it -> it.size() == 1)
        .get(0);
  }

  private static String open(RunningMaster master, String page, String text) {
    browser.open(master.address() + "/#/" + page);
    return browser.awaitText(text);
  }

  private static String title() {
    return browser.run("document.title").asText();
  }

  private static int enabledButtons() {
    return browser.run("document.querySelectorAll('button:enabled').length").asInt();
  }
}
