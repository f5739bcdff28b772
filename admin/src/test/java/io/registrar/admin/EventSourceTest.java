package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.admin.internal.http.JettyErrors;
import io.registrar.fixture.net.Requests;
import io.registrar.memory.SharedMemory;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.DefaultHandler;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** A standard {@code EventSource} gives up at any answer but 200 with its type. */
@Tag("slow")
class EventSourceTest {
  private static final String[] EVENTS = {"Accept", "text/event-stream"};

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  /** A blank line would dispatch an event, which may clear the client's position. */
  private static void assertReconnects(HttpResponse<String> answer, String why) {
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Content-Type").orElseThrow())
        .startsWith("text/event-stream");
    assertThat(answer.headers().firstValue("Cache-Control")).contains("no-store");
    assertThat(answer.body()).contains(why).matches(": [^\r\n]+\nretry: [1-9]000\n");
  }

  @Test
  void itComesBackToAMasterThatStarts() throws Exception {
    memory.cutOff();
    try (EmbeddedMaster master = new EmbeddedMaster(EmbeddedMaster.on(memory, work), Map.of())) {
      assertReconnects(master.get("/watch?kind=note", EVENTS), "try again later");
      assertThat(master.status("GET", "/watch")).isEqualTo(503);
      assertThat(master.status("GET", "/records", EVENTS)).isEqualTo(503);
      assertThat(master.status("GET", "/watch?records=no", EVENTS)).isEqualTo(400);
    }
  }

  @Test
  void itComesBackToAMasterThatIsFull() throws Exception {
    List<InputStream> streams = new ArrayList<>();
    try (EmbeddedMaster master =
        new EmbeddedMaster(EmbeddedMaster.on(memory, work), Map.of()).awaitLeads()) {
      for (int n = 0; n < 128; n++) {
        streams.add(master.admin.address().resolve("/watch").toURL().openStream());
      }

      assertReconnects(master.get("/watch", EVENTS), "128 streams");
    } finally {
      for (InputStream stream : streams) {
        stream.close();
      }
    }
  }

  @Test
  void itComesBackToAServerThatStops() throws Exception {
    Server server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    GracefulHandler graceful = new GracefulHandler(new DefaultHandler());
    server.setHandler(graceful);
    server.setErrorHandler(new JettyErrors());
    server.start();
    try {
      graceful.shutdown().join();
      URI watch = server.getURI().resolve("/watch");

      assertThat(Requests.send("GET", watch, "").statusCode()).isEqualTo(503);
      assertReconnects(Requests.send("GET", watch, "", EVENTS), "is stopping");
    } finally {
      server.stop();
    }
  }

  @Test
  void itComesBackOnceALoginIsNoLongerThrottled() throws Exception {
    Path file = work.resolve("credentials");
    Files.writeString(file, "bob reader " + BCrypt.hashpw("right", BCrypt.gensalt(4)) + "\n");
    Map<String, String> options = Map.of("credentials", file.toString());
    try (EmbeddedMaster master =
        new EmbeddedMaster(EmbeddedMaster.on(memory, work), options).awaitLeads()) {
      String wrong = "Basic " + Base64.getEncoder().encodeToString("bob:wrong".getBytes(UTF_8));
      String[] headers = {"Authorization", wrong, EVENTS[0], EVENTS[1]};
      assertThat(master.status("GET", "/watch", headers)).isEqualTo(401);

      HttpResponse<String> throttled =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> master.get("/watch", headers), it -> it.statusCode() != 401);

      assertReconnects(throttled, "too many wrong passwords");
    }
  }
}
