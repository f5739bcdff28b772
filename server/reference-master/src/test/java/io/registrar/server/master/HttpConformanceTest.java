package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.server.master.RunningMaster.Response;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every route conforms to HTTP and to the OpenAPI document. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpConformanceTest {
  @AutoClose private final RunningMaster master = RunningMaster.inMemory();

  @BeforeAll
  void start() throws Exception {
    assertThat(master.put("/agents/known", AGENT).status()).isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/health/live", "/health/ready", "/agents", "/agents/known", "/agents/unknown", "/agent",
        "/registry", "/members", "/redirect", "/nothing", "/agents?limit=0", "/agents/"
      })
  void headAnswersAsGetDoes(String path) {
    Response head = master.send(path, "HEAD", "");
    Response get = master.get(path);
    assertThat(head.status()).isEqualTo(get.status());
    assertThat(head.json().isMissingNode()).as("without a body").isTrue();
    assertThat(head.headers().get("Location")).isEqualTo(get.headers().get("Location"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE", "delete", "PURGE"})
  void aRequestIsNotTakenForAnotherMethod(String other) throws IOException {
    String answer =
        raw("GET /agents/known HTTP/1.1\r\nX-HTTP-Method-Override: " + other + "\r\n", "");
    assertThat(answer).startsWith("HTTP/1.1 400 ").contains("application/json", other);
    assertThat(master.get("/agents/known").status()).isEqualTo(200);
  }

  @Test
  void unsupportedMethodGetsAnAllowHeader() {
    Response response = master.send("/agents/known", "PATCH", AGENT);
    assertThat(response.status()).isEqualTo(405);
    assertThat(response.headers().get("Allow").get(0).split(", "))
        .containsExactlyInAnyOrder("GET", "HEAD", "PUT", "DELETE");
    assertThat(master.post("/registry").headers().get("Allow").get(0).split(", "))
        .containsExactlyInAnyOrder("GET", "HEAD");
  }

  @Test
  void aMasterThatKnowsNoAddressOfItsOwnNamesNone() throws Exception {
    try (RunningMaster everywhere =
        RunningMaster.start(StorageCatalog.discover(), "--registry=in_memory", "--ip=0.0.0.0")) {
      Response redirect = everywhere.get("/redirect");
      assertThat(redirect.status()).isEqualTo(307);
      assertThat(redirect.headers().get("Location")).containsExactly("/");
      assertThat(redirect.error()).contains("--advertise_ip=ADDRESS").doesNotContain("0.0.0.0");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/agents/back | {\"hostname\":\"h\",\"port\":1,\"resources\":{\"cpus\":2}} | agent",
        "/frameworks/back | {\"name\":\"f\",\"roles\":[\"web\"],\"failoverTimeout\":\"PT1H\"} | framework",
        "/resource-providers/back | {\"type\":\"t\",\"name\":\"n\"} | resource-provider",
        "/reservation?agent=known&role=web | {\"resources\":{\"cpus\":1}} | reservation",
      })
  void getResponseIsAValidPutBody(String path, String body, String name) {
    assertThat(master.put(path, body).status()).isBetween(200, 201);
    Response shown = master.get(path);
    Response again = master.put(path, shown.json().toString());
    assertThat(again.status()).as(again.error()).isEqualTo(200);
    assertThat(again.json()).isEqualTo(shown.json());
    assertThat(master.put(path, shown.json().get(name).toString()).status()).isEqualTo(200);
  }

  @Test
  void listsCanBePutBackToo() {
    assertThat(master.put("/quota/eng/build", "{\"limits\":{\"cpus\":8}}").status()).isEqualTo(200);
    String quota = master.get("/quota").json().path("quotas").get(0).toString();
    assertThat(quota).contains("\"role\":\"eng/build\"");
    assertThat(master.put("/quota/eng/build", quota).status()).isEqualTo(200);
    assertThat(master.put("/quota/eng/other", quota).error()).contains("'role' is \"eng/build\"");

    master.put("/weights", "{\"weights\":[{\"role\":\"web\",\"weight\":2}]}");
    String weights = master.get("/weights").json().toString();
    assertThat(master.put("/weights", weights).status()).isEqualTo(200);

    String schedule =
        "{\"windows\":[{\"machines\":[{\"hostname\":\"m1\"}],\"unavailability\":"
            + "{\"start\":\"2030-01-31T12:00:00Z\",\"duration\":\"P2W\"}}]}";
    Response planned = master.put("/maintenance/schedule", schedule);
    assertThat(planned.status()).as(planned.error()).isEqualTo(200);
    assertThat(master.put("/maintenance/schedule", planned.json().toString()).status())
        .isEqualTo(200);
    String shown = master.get("/maintenance/schedule").json().path("schedules").get(0).toString();
    assertThat(master.put("/maintenance/schedule", shown).status()).isEqualTo(200);
  }

  @Test
  void readOnlyFieldsMustMatch() {
    master.put("/agents/agreed", AGENT);
    String shown = master.get("/agents/agreed").json().toString();
    assertThat(master.put("/agents/other", shown).error())
        .contains("'id' is \"agreed\" in the body");
    assertThat(master.get("/agents/other").status()).isEqualTo(404);
    String inactive = shown.replace("\"deactivated\":false", "\"deactivated\":true");
    Response refused = master.put("/agents/agreed", inactive);
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.error()).contains("'deactivated' is true in the body, and false in");

    master.put("/agents/agreed", AGENT.replace("5051", "5052"));
    Response late = master.put("/agents/agreed", shown);
    assertThat(late.status()).isEqualTo(409);
    assertThat(late.error()).contains("read again", "leave 'version' out");
    assertThat(master.get("/agents/agreed").json().at("/agent/port").asInt()).isEqualTo(5052);
  }

  @Test
  void integersAreAcceptedInAnyNotation() {
    for (String port : List.of("5051.0", "5.051e3", "5051")) {
      Response response = master.put("/agents/whole", "{\"hostname\":\"h\",\"port\":" + port + "}");
      assertThat(response.json().at("/agent/port").asInt()).as(port).isEqualTo(5051);
    }
    assertThat(master.get("/agents?limit=%D9%A5").error()).contains("a whole number");
  }

  @ParameterizedTest
  @CsvSource({"P2W,PT336H", "P1DT2H,PT26H", "PT1.5S,PT1.5S"})
  void durationsAreAsTheDocumentHasThem(String given, String kept) {
    master.put("/agents/drained", AGENT);
    Response response =
        master.post("/agents/drained/drain", "{\"maxGracePeriod\":\"" + given + "\"}");
    assertThat(response.json().at("/agent/drain/maxGracePeriod").asText()).isEqualTo(kept);
    Response year = master.post("/agents/drained/drain", "{\"maxGracePeriod\":\"P1Y\"}");
    assertThat(year.status()).isEqualTo(400);
    assertThat(year.error()).contains("PT1H30M");
  }

  @Test
  void aNameInAHeaderIsReadAsUtf8() throws IOException {
    master.put("/agents/named", AGENT);
    raw("POST /agents/named/gone HTTP/1.1\r\nX-Registrar-Principal: J\u00f6rg \u5cf6\r\n", "");
    assertThat(master.get("/history?agent=named").json().at("/entries/0/principal").asText())
        .isEqualTo("J\u00f6rg \u5cf6");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"hostname\":",
        "{hostname:1}",
        "{'hostname':1}",
        "{\"hostname\":\"a\tb\"}",
        "{\"port\":01}",
        "{\"port\":NaN}",
        "{\"port\":1} {}",
        "{} x",
        "nonsense",
        "{\"hostname\":\"\\x\"}"
      })
  void invalidJsonIsReportedWithoutParserInternals(String body) {
    Response response = master.put("/agents/wrong", body);
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.error())
        .startsWith("the body is not valid JSON: ")
        .contains(" at line 1, column ")
        .doesNotContain("Feature", "code ", "token", "Source", "`", "Json");
  }

  @Test
  void aBodyBeyondTheParsersLimitsIsRefused() {
    String deep = "{\"attributes\":" + "[".repeat(5_000) + "]".repeat(5_000) + "}";
    String digits = "{\"hostname\":\"h\",\"port\":" + "9".repeat(5_000) + "}";
    for (String body : List.of(deep, digits)) {
      Response response = master.put("/agents/wrong", body);
      assertThat(response.status()).isEqualTo(400);
      assertThat(response.error()).contains("exceeds the parser's limits");
    }
  }

  @Test
  void aCompressedBodyIsRefusedAsSuch() {
    Response response = master.send("/agents/gzip", "PUT", AGENT, "Content-Encoding", "gzip");
    assertThat(response.status()).isEqualTo(415);
    assertThat(response.headers().get("Accept-Encoding")).containsExactly("identity");
    assertThat(response.error()).contains("'gzip'");
    assertThat(master.send("/agents/plain", "PUT", AGENT, "Content-Encoding", "identity").status())
        .isEqualTo(201);
  }

  /** A request that the usual client would not send; its first lines, and a body. */
  private String raw(String head, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    String rest =
        "Host: localhost\r\nConnection: close\r\nContent-Length: "
            + bytes.length
            + "\r\n\r\n"
            + body;
    try (Socket socket = new Socket(master.address().getHost(), master.address().getPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write((head + rest).getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
