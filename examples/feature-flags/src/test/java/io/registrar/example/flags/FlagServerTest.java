package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.WriteAtSigterm;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FlagServerTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<ChildJvm> servers = new ArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    servers.forEach(ChildJvm::close);
  }

  @Test
  void leaderAndStandbyTakeWritesAndPushThem() throws Exception {
    List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
    String members =
        "--log_members=1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    for (int id = 1; id <= 2; id++) {
      String work = directory.resolve("master-" + id).toString();
      String[] given = {
        "--port=" + ports.get(id - 1),
        "--admin_port=0",
        "--registry=replicated_log",
        "--work_dir=" + work,
        members,
        "--log_replica_id=" + id
      };
      servers.add(ChildJvm.start(FlagServer.class, Duration.ofMinutes(2), given));
    }
    for (int port : ports) {
      Deadline.after(PATIENCE).await("a write", () -> put(port, "a", "on").isPresent());
    }
    if (OS.LINUX.isCurrentOs()) { // other systems have only 127.0.0.1
      // The port has no logins. If it listened at every address, this one would be taken too.
      new ServerSocket(ports.get(0), 1, InetAddress.getByName("127.0.0.2")).close();
    }

    try (BufferedReader one = events(ports.get(0));
        BufferedReader other = events(ports.get(1))) {
      List<BufferedReader> both = List.of(one, other);
      assertThat(both).map(FlagServerTest::nextData).containsOnly("data: a=on");
      assertThat(put(ports.get(0), "b", "two\nlines")).isPresent();
      assertThat(both).map(FlagServerTest::nextData).containsOnly("data: b=two%0Alines");
    }
  }

  @Test
  void sigtermLetsARunningWriteFinishAndEndsTheEventStreams() throws Exception {
    int port = FreePorts.next();
    String[] given = {"--port=" + port, "--admin_port=0", "--registry=in_memory"};
    ChildJvm server = ChildJvm.start(FlagServer.class, Duration.ofMinutes(2), given);
    servers.add(server);
    Deadline.after(PATIENCE).await("a write", () -> put(port, "a", "on").isPresent());
    try (BufferedReader stream = events(port)) {
      assertThat(nextData(stream)).isEqualTo("data: a=on");
      assertThat(WriteAtSigterm.answer(server.pid(), port, "/b", "on"))
          .startsWith("HTTP/1.1 200")
          .contains("Applied");
      assertThat(server.awaitExit()).isEqualTo(143);
      assertThat(server.errorText()).doesNotContain("unanswered");
    }
  }

  /** Empty unless the flag was set. */
  private Optional<HttpResponse<String>> put(int port, String name, String value) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + name))
            .PUT(HttpRequest.BodyPublishers.ofString(value))
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .handle((answer, notListening) -> Optional.ofNullable(answer))
        .join()
        .filter(answer -> answer.statusCode() == HttpURLConnection.HTTP_OK);
  }

  private BufferedReader events(int port) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
            .header("Accept", "text/event-stream")
            .build();
    var answer = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
    assertThat(answer.headers().firstValue("Content-Type")).contains("text/event-stream");
    return new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8));
  }

  private static String nextData(BufferedReader events) {
    return events.lines().filter(line -> line.startsWith("data:")).findFirst().orElseThrow();
  }
}
