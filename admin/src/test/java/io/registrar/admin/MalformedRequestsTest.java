package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.Requests;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever text a client sends, the admin port does not take the blame. */
class MalformedRequestsTest {
  record Service(String id, Integer port, Map<String, String> labels) {
    Service {
      Objects.requireNonNull(port);
      labels = labels == null ? Map.of() : Map.copyOf(labels);
    }
  }

  private static final List<String> ENCODED =
      List.of("", "%00", "a%00b", "%ED%A0%BD", "%F0%9F", "%F0%9F%98%80", "%0A", "x".repeat(600));

  @TempDir private static Path work;
  @AutoClose private static EmbeddedMaster master;

  @BeforeAll
  static void start() throws Exception {
    LeaderElector elector =
        LeaderElector.on("memory", work, new SharedMemory()::open)
            .types(RecordType.json("service", Service.class, Service::id))
            .start();
    master = new EmbeddedMaster(elector, Map.of("allow_repairs", "true")).awaitLeads();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /records?kind=",
    "GET, /records?kind=service&id=",
    "GET, /records?kind=service&after=",
    "GET, /records?kind=service&search=",
    "GET, /records?kind=service&limit=",
    "GET, /history?agent=",
    "GET, /registry?kind=service&id=",
    "PUT, /record?kind=service&id=",
    "PUT, /record?id=s&kind=",
    "PUT, /record?kind=service&id=s&replaces=",
    "DELETE, /record?kind=service&id=",
    "POST, /record/set-aside?kind=service&id=",
    "POST, /record/take-back?kind=service&id=",
    "POST, /record/take-back?kind=service&id=s&digest="
  })
  void aParameter(String method, String route) throws Exception {
    for (String text : ENCODED) {
      HttpResponse<String> answer = send(method, route + text, "");
      assertThat(answer.statusCode()).as("%s: %s", text, answer.body()).isIn(200, 400, 404);
      assertThat(answer.body()).doesNotContain("no route");
    }
  }

  @Test
  void aTextInAValue() throws Exception {
    for (String text : List.of("\\u0000", "\\ud83d", "a\\ude00")) {
      refusal("{'id':'" + text + "','port':1}");
      refusal("{'id':'s','port':'" + text + "'}");
      refusal("{'id':'s','port':1,'labels':{'" + text + "':''}}");
      refusal("{'id':'s','port':1,'labels':{'a':'" + text + "'}}");
    }
  }

  @Test
  void aNullIsNamed() throws Exception {
    assertThat(refusal("{'id':'s','port':null}")).contains("field port is null");
    assertThat(refusal("{'id':'s','port':1,'labels':{'a':null}}")).contains("labels.a is null");
    assertThat(refusal("{'id':'s','port':null,'labels':null}")).contains("port, labels");
    assertThat(refusal("{'id':'s'}")).contains("missing").doesNotContain("null (");
  }

  private static String refusal(String value) throws Exception {
    HttpResponse<String> answer = send("PUT", "/record?kind=service&id=s", value);
    assertThat(answer.statusCode()).as("%s: %s", value, answer.body()).isEqualTo(400);
    return answer.body();
  }

  private static HttpResponse<String> send(String method, String path, String body)
      throws Exception {
    URI uri = URI.create(master.admin.address() + path);
    return Requests.send(method, uri, body.replace('\'', '"'));
  }
}
