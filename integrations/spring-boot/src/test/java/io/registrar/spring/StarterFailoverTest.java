package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.Requests;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forwarding while the leader stops, is silent or is missing. */
class StarterFailoverTest {
  private final List<WebInstance> all = new ArrayList<>();
  private final String members = WebInstance.members();
  @TempDir Path work;
  private WebInstance leader;
  private WebInstance standby;

  @AfterEach
  void stop() {
    all.forEach(WebInstance::close);
  }

  private void startThree(String... properties) {
    for (int id = 1; id <= 3; id++) {
      all.add(WebInstance.start(id, members, work, properties));
    }
    leader = WebInstance.awaitLeader(all);
    standby = all.stream().filter(one -> one != leader).findFirst().orElseThrow();
  }

  @Test
  void aLeaderFinishesItsRequestsAndTheNextAreHeldForItsSuccessor() throws Exception {
    startThree("--registrar.forward.hold=1m");
    WebInstance.Endpoints old = leader.endpoints();
    String oldPort = leader.port();
    URI root = leader.at("/");
    var running = Requests.sendAsync("POST", standby.at("/slow"), "");
    assertThat(old.entered.await(1, TimeUnit.MINUTES)).isTrue();

    var stopped = CompletableFuture.runAsync(leader::close);
    await()
        .atMost(WebInstance.PATIENCE)
        .until(
            () ->
                Requests.send("OPTIONS", root, "", "Registrar-Forward", "ask")
                    .headers()
                    .allValues("Registrar-Forward")
                    .contains("wait"));
    var held = Requests.sendAsync("POST", standby.at("/echo"), "held");
    await().during(Duration.ofSeconds(3)).until(() -> !held.isDone());
    old.released.countDown();

    assertThat(running.join().body()).isEqualTo("committed");
    assertThat(held.join().body()).endsWith("held");
    assertThat(held.join().headers().allValues("Served-By")).doesNotContain(oldPort);
    stopped.join();
  }

  @Test
  void aRequestThatWasSentIsNotRepeated() throws Exception {
    startThree(
        "--registrar.forward.timeout=1s", "--spring.lifecycle.timeout-per-shutdown-phase=2m");
    var answer = standby.post("/slow", "");
    assertThat(leader.endpoints().entered.await(1, TimeUnit.MINUTES)).isTrue();
    leader.endpoints().released.countDown();
    assertThat(answer.statusCode()).isEqualTo(500);
    assertThat(answer.body()).contains("\"outcome\":\"unknown\"");
    assertThat(leader.endpoints().calls).hasValue(1);
    assertThat(CompletableFuture.runAsync(leader::close))
        .as("a stop, which has no request to wait for")
        .succeedsWithin(WebInstance.PATIENCE);
  }

  @Test
  void withoutALeaderTheHoldEnds() throws Exception {
    all.add(WebInstance.start(1, members, work, "--registrar.forward.hold=200ms"));
    var answer = all.get(0).post("/echo", "");
    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.headers().allValues("Retry-After")).containsExactly("1");
  }
}
