package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.RegistryLoss;
import io.registrar.spi.StorageCatalog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code /watch}, at a leader and at a standby. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class WatchEndpointTest {
  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  @AfterEach
  void stop() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  private <T extends AutoCloseable> T keep(T opened) {
    open.push(opened);
    return opened;
  }

  private static List<String> heads(List<String> events) {
    return events.stream()
        .map(event -> event.replaceAll(" \\{'kind':'(\\w+)','id':'(\\w+)'.*| \\{.*", " $1 $2"))
        .map(String::strip)
        .toList();
  }

  @Test
  void recordsAreFollowedByUpdatesAndAStreamResumes() throws Exception {
    RunningMaster master = keep(RunningMaster.inMemory());
    master.put("/agents/a", AGENT);
    WatchClient agents = keep(new WatchClient(master, "?kind=agent"));
    assertThat(heads(agents.update())).containsExactly("reset", "put agent a", "commit");
    WatchClient versions = keep(new WatchClient(master, "?records=false"));
    assertThat(heads(versions.update())).containsExactly("reset", "commit");
    String seen = agents.position();
    assertThat(seen).startsWith(master.get("/status").json().at("/storage/id").asText() + ":");

    master.put("/agents/b", AGENT);
    assertThat(heads(agents.update())).containsExactly("put agent b", "commit");
    assertThat(heads(versions.update())).containsExactly("commit");
    master.put("/frameworks/f", "{\"name\":\"f\"}");
    master.delete("/agents/a");
    assertThat(heads(agents.update())).containsExactly("delete agent a", "commit");

    assertThat(heads(keep(new WatchClient(master, "?kind=agent&after=" + seen)).update()))
        .containsExactly("delete agent a", "put agent b", "commit");
    WatchClient browser =
        keep(new WatchClient(master, "?after=" + seen, "Last-Event-ID", agents.position()));
    assertThat(heads(browser.update())).containsExactly("commit");

    String otherHistory = seen.replaceAll("[0-9a-f]{32}$", "0".repeat(32));
    for (String unknown : List.of("other" + seen, otherHistory)) {
      List<String> afresh = keep(new WatchClient(master, "?kind=agent&after=" + unknown)).update();
      assertThat(heads(afresh)).containsExactly("reset", "put agent b", "commit");
      assertThat(afresh.get(0)).contains("cannot resume", "'wentBack':false");
    }
    String lost = agents.position().replaceAll("[0-9a-f]{32}$", "0".repeat(32));
    assertThat(keep(new WatchClient(master, "?after=" + lost)).update().get(0))
        .contains("'wentBack':true");
    for (String query : List.of("after=7", "kind=Agent", "records=no", "id=a")) {
      assertThat(master.get("/watch?" + query).status()).as(query).isEqualTo(400);
    }
  }

  @Test
  void aStreamResumesAtTheNextLeaderThatNobodyWatched() throws Exception {
    StorageCatalog storages = StorageCatalog.of(List.of(new ElectingProvider().followable()));
    RunningMaster leader = keep(RunningMaster.start(storages, "--registry=electing")).awaitLeads();
    RunningMaster standby =
        keep(RunningMaster.start(storages, "--registry=electing", "--standby_copy_age=1hrs"));
    await().until(() -> standby.get("/status").json().at("/storage/version").asLong() > 0);
    WatchClient before = keep(new WatchClient(leader, "?kind=agent"));
    before.update();
    leader.put("/agents/a", AGENT);
    before.update();
    long version = leader.get("/status").json().at("/storage/version").asLong();
    // Neither route reads the storage's records.
    await().until(() -> standby.get("/status").json().at("/storage/version").asLong() == version);
    assertThat(standby.get("/status").json().findValue("trouble")).isNull();
    await()
        .until(
            () ->
                standby.get("/metrics/snapshot").json().get("registrar/copy_age_ms").asLong()
                    < 1_000);

    leader.close();
    assertThat(before.rest()).noneMatch(line -> line.contains("put"));
    standby.awaitLeads().put("/agents/b", AGENT);
    WatchClient after =
        keep(new WatchClient(standby, "?kind=agent", "Last-Event-ID", before.position()));
    assertThat(heads(after.update())).containsExactly("put agent b", "commit");
  }

  @Test
  void aStandbyThatMustReadAnewStreamsTooAndSaysWhenTheRegistryWentBack() throws Exception {
    ElectingProvider storage = new ElectingProvider();
    StorageCatalog storages = StorageCatalog.of(List.of(storage));
    String[] flags = {"--registry=electing", "--standby_copy_age=50ms"};
    RunningMaster leader = keep(RunningMaster.start(storages, flags)).awaitLeads();
    WatchClient client =
        keep(new WatchClient(keep(RunningMaster.start(storages, flags)), "?kind=agent"));
    client.update();
    leader.put("/agents/a", AGENT);
    assertThat(heads(client.update())).containsExactly("put agent a", "commit");

    ElectingProvider earlier = new ElectingProvider();
    keep(RunningMaster.start(StorageCatalog.of(List.of(earlier)), flags)).awaitLeads();
    storage.replaceWith(earlier);
    List<String> back = client.update();
    assertThat(heads(back)).containsExactly("reset", "commit");
    assertThat(back.get(0)).contains("'wentBack':true");
  }

  @Test
  void aPositionAheadWentBackOnlyIfTheMasterIsCurrent() throws Exception {
    ElectingProvider storage = new ElectingProvider();
    StorageCatalog storages = StorageCatalog.of(List.of(storage));
    String[] flags = {"--registry=electing", "--standby_copy_age=50ms"};
    RunningMaster leader = keep(RunningMaster.start(storages, flags)).awaitLeads();
    RunningMaster standby = keep(RunningMaster.start(storages, flags));
    WatchClient client = keep(new WatchClient(standby, ""));
    client.update();
    String ahead = "?after=" + client.position().replaceFirst(":[0-9]+:(\\w+)$", ":1000:$1");

    for (RunningMaster current : List.of(leader, standby)) {
      assertThat(keep(new WatchClient(current, ahead)).update().get(0)).contains("'wentBack':true");
    }
    storage.cutOff(true);
    WatchClient cutOff = keep(new WatchClient(standby, ahead));
    assertThat(cutOff.update().get(0)).contains("this master is behind", "'wentBack':false");
    assertThat(cutOff.ageMillis()).as("it has waited five seconds").isGreaterThan(4_000);
  }

  @Test
  void aPositionWithinAnAcceptedLossWentBack() throws Exception {
    ElectingProvider storage = new ElectingProvider();
    StorageCatalog storages = StorageCatalog.of(List.of(storage));
    RunningMaster first = keep(RunningMaster.start(storages, "--registry=electing")).awaitLeads();
    WatchClient client = keep(new WatchClient(first, ""));
    client.update();
    String kept = client.position();
    first.close();
    String lost = kept.replaceFirst(":[0-9]+:(\\w+)$", ":1000:$1");
    RegistryLoss.parse(lost.substring(0, lost.lastIndexOf(':')))
        .acceptIn(storage.storage(), Duration.ofSeconds(30));

    RunningMaster next = keep(RunningMaster.start(storages, "--registry=electing")).awaitLeads();
    assertThat(keep(new WatchClient(next, "?after=" + lost)).update().get(0))
        .contains("'wentBack':true");
    assertThat(keep(new WatchClient(next, "?after=" + kept)).update().get(0))
        .doesNotContain("'wentBack':true");
    assertThat(next.get("/history").json().toString()).containsOnlyOnce("loss accepted");
  }

  @Test
  void clientsThatDoNotReadDelayNeitherCommitsNorShutdownAndAreLimited() throws Exception {
    RunningMaster master = keep(RunningMaster.inMemory());
    keep(new WatchClient(master, ""));
    for (int n = 1; n < 128; n++) {
      keep(new WatchClient(master, "?records=false"));
    }
    assertThat(master.get("/watch").status()).isEqualTo(503);
    StringBuilder large = new StringBuilder("{\"hostname\":\"h\",\"port\":1,\"attributes\":{");
    for (int n = 0; n < 60; n++) {
      large.append("\"a").append(n).append("\":\"").append("x".repeat(1000)).append("\",");
    }
    for (int n = 0; n < 150; n++) { // more than the sockets' buffers hold
      assertThat(master.put("/agents/a" + n, large + "\"z\":\"\"}}").status()).isEqualTo(201);
    }
    long start = System.nanoTime();
    master.close();
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
  }

  @Test
  void aStreamEndsWhenItsLoginIsRevoked(@TempDir Path directory) throws Exception {
    Keys keys = Keys.ofEachRole(directory.resolve("credentials"));
    String[] flags = {"--registry=in_memory", keys.flag(), "--authenticate_http_readonly=true"};
    RunningMaster master = keep(RunningMaster.start(StorageCatalog.discover(), flags));
    WatchClient client =
        keep(new WatchClient(master, "", "Authorization", keys.header("reader").orElseThrow()));
    client.update();
    keys.line("reader", "");
    assertThat(client.rest()).hasSizeLessThan(40);
  }
}
