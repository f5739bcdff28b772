package io.registrar.example.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.Requests;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Without a profile, the records are in memory and this one instance leads. */
@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {"server.address=127.0.0.1", "registrar.forward.linger=0s"})
class JobServiceTest {
  @LocalServerPort int port;

  @Test
  void aRepeatGetsTheFirstJob() throws Exception {
    HttpResponse<String> first = submit("a", "backup");
    assertThat(first.statusCode()).isEqualTo(201);
    assertThat(submit("a", "backup").body()).isEqualTo(first.body());
    assertThat(get("/jobs")).containsOnlyOnce("backup");
    assertThat(submit("a", "restore").statusCode()).isEqualTo(409);
  }

  @Test
  void aJobNeedsACommand() throws Exception {
    HttpResponse<String> refused = submit("b", "");
    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(refused.body()).contains("needs a command");
  }

  @Test
  void theLeaderFinishesAJob() throws Exception {
    String id = JobClients.idIn(submit("c", "report").body());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> get("/jobs/" + id).contains("\"finished\":\"2"));
  }

  @Test
  void theElectorDecidesReadiness() throws Exception {
    assertThat(get("/actuator/health/readiness")).contains("UP");
  }

  private HttpResponse<String> submit(String key, String command) throws Exception {
    return JobClients.submit(URI.create("http://127.0.0.1:" + port), key, command);
  }

  private String get(String path) throws Exception {
    return Requests.send("GET", URI.create("http://127.0.0.1:" + port + path), "").body();
  }
}
