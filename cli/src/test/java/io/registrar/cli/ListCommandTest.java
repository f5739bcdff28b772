package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import io.registrar.Progress;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.testing.TestRegistrar;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where {@code registrar list} takes its counts from. */
class ListCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | {"kinds":{"job":7}}                   | job    | 7
          200 | {"ageMillis":20,"kinds":{"job":7}}    | master | 1
          503 | {"error":"no copy"}                   | master | 1
          """)
  void onlyTheLeadersCountsAreTaken(int status, String counts, String kind, int count)
      throws Exception {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    try (TestRegistrar stored = TestRegistrar.of();
        StubServers servers = new StubServers()) {
      SnapshotFile.write(stored.registrar().snapshot(), snapshot, Progress.NONE);
      String master = servers.start("/records", answer(status, counts.getBytes(UTF_8)));
      servers.addPath(master, "/snapshot", answer(200, snapshot.toByteArray()));

      assertThat(new Terminal().succeed("list", "--output=json", "--master=" + master).lines())
          .containsExactly("{\"kind\":\"" + kind + "\",\"records\":" + count + "}");
    }
  }

  private static HttpHandler answer(int status, byte[] body) {
    return exchange -> {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    };
  }
}
