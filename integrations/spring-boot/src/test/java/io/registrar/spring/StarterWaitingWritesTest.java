package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More writes than a server has threads. */
class StarterWaitingWritesTest {
  private static final int THREADS = 8;
  private static final String FEW_THREADS = "--server.tomcat.threads.max=" + THREADS;
  private static final String FORM = "application/x-www-form-urlencoded";

  private final List<WebInstance> all = new ArrayList<>();
  private final String members = WebInstance.members();
  @TempDir Path work;

  @AfterEach
  void stop() {
    all.forEach(WebInstance::close);
  }

  private WebInstance start(int id, String... properties) {
    all.add(WebInstance.start(id, members, work, properties));
    return all.get(all.size() - 1);
  }

  private static List<CompletableFuture<HttpResponse<String>>> write(WebInstance to, int count) {
    return IntStream.range(0, count)
        .mapToObj(
            n ->
                Requests.sendAsync(
                    "POST", to.at("/form"), "a=" + n, "Content-Type", FORM, "Csrf", "yes"))
        .toList();
  }

  @Test
  void readsAreServedWhileWritesWaitAndTheHeldOnesGetThrough() throws Exception {
    WebInstance alone = start(1, FEW_THREADS, "--registrar.forward.hold=5m");
    var writes = write(alone, 3 * THREADS);
    await()
        .atMost(WebInstance.PATIENCE)
        .until(() -> writes.stream().filter(it -> !it.isDone()).count() == THREADS / 2);
    assertThat(Requests.status("GET", alone.at("/echo"))).isEqualTo(202);

    start(2);
    start(3);
    var answers = writes.stream().map(CompletableFuture::join).toList();
    assertThat(answers)
        .filteredOn(answer -> answer.statusCode() != 200)
        .hasSize(3 * THREADS - THREADS / 2)
        .allMatch(answer -> answer.statusCode() == 503)
        .allMatch(answer -> answer.body().matches(".*max-waiting.*\"outcome\":\"unchanged\".*"));
  }

  @Test
  void aBurstToALeaderThatAnswersIsNotRefused() throws Exception {
    List.of(1, 2, 3).forEach(id -> start(id, FEW_THREADS));
    WebInstance leader = WebInstance.awaitLeader(all);
    WebInstance standby = all.stream().filter(one -> one != leader).findAny().orElseThrow();
    write(standby, 1).get(0).join(); // the first loads the servlet
    var writes = write(standby, 10 * THREADS);
    for (int n = 0; n < writes.size(); n++) {
      assertThat(writes.get(n).join().body()).isEqualTo("[" + n + "]");
    }
  }

  @Test
  void anInstanceThatComesToLeadServesTheFormThatItHeld() throws Exception {
    WebInstance first = start(1, "--registrar.forward.hold=5m");
    var held = write(first, 1).get(0);
    await().during(Duration.ofSeconds(1)).until(() -> !held.isDone());
    for (int id = 2; id <= 3; id++) { // at addresses where nobody listens
      start(id, "--registrar.address=http://127.0.0.1:" + FreePorts.next());
    }
    // A new log needs all members. If member 2 or 3 leads, its standbys are never in order.
    await()
        .atMost(WebInstance.PATIENCE)
        .until(() -> all.stream().anyMatch(one -> one.elector().registrar().isPresent()));
    all.subList(1, 3).forEach(other -> other.elector().standDown());
    assertThat(held.join().body()).isEqualTo("[0]");
    assertThat(first.elector().registrar()).isPresent();
  }
}
