package io.registrar.cluster;

import static io.registrar.cluster.PutBackSite.kind;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.registrar.cluster.PutBackSite.Item;
import io.registrar.fixture.net.Requests;
import io.registrar.record.RecordType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A put-back of three batches that ends early tells the truth, and its advice works. */
@Tag("slow")
class InterruptedPutBackTest {
  private static final RecordType<Item> NOTES = kind("note");
  private static final String COMMAND = "~/monday --kind=note --save=~/before";
  private static final String[] ADVICE = {
    "the state before is in", "repeat the command with a new name for --save", "before --undo="
  };

  @TempDir private Path home;
  private PutBackSite site;
  private HttpServer front;

  private static Map<String, String> all(String text) {
    return IntStream.range(0, 2_500).boxed().collect(toMap(it -> "n" + it, any -> text));
  }

  @BeforeEach
  void backUp() throws Exception {
    site = new PutBackSite(home);
    site.deploy(List.of(NOTES));
    site.put(NOTES, all("good"));
    site.backUp("monday");
    site.put(NOTES, all("bad"));
    front = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  }

  @AfterEach
  void stop() {
    front.stop(0);
    site.close();
  }

  /** Redirects all requests to the master, but for one batch, of which the empty one is the 0th. */
  private URI intercepting(int batch, HttpHandler instead) {
    AtomicInteger batches = new AtomicInteger();
    front.createContext(
        "/",
        exchange -> {
          if (exchange.getRequestMethod().equals("POST") && batches.getAndIncrement() == batch) {
            instead.handle(exchange);
            return;
          }
          exchange.getRequestBody().readAllBytes();
          exchange
              .getResponseHeaders()
              .add("Location", site.address().resolve(exchange.getRequestURI()).toString());
          answer(exchange, 307, "{}");
        });
    front.start();
    return URI.create("http://127.0.0.1:" + front.getAddress().getPort());
  }

  private static void answer(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(status, body.length());
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  private static void refuse(HttpExchange exchange) throws IOException {
    answer(exchange, 503, "{\"error\":\"no master leads at the moment; nothing was changed\"}");
  }

  private long good() {
    return site.texts(NOTES).values().stream().filter("good"::equals).count();
  }

  @Test
  void aRefusedBatchIsNotTakenForTheWholeRun() throws Exception {
    assertThat(site.putBack(intercepting(2, InterruptedPutBackTest::refuse), 3, COMMAND))
        .contains("no master leads", "1,000 of 2,500 records were put back;")
        .contains(ADVICE)
        .doesNotContain("nothing was changed");
    assertThat(good()).isEqualTo(1_000);

    site.deploy(List.of(NOTES));
    assertThat(site.putBack(0, COMMAND + "-2")).contains("1,500 records were put back");
    site.putBack(0, "~/before --undo=~/monday --kind=note --save=~/again");
    assertThat(good()).isZero();
  }

  @Test
  void aRefusedFirstBatchHasChangedNothing() {
    assertThat(site.putBack(intercepting(1, InterruptedPutBackTest::refuse), 3, COMMAND))
        .contains("nothing was changed")
        .doesNotContain("--undo");
  }

  @Test
  void aBatchWhoseAnswerIsLostIsInDoubtAndIsUndoneToo() {
    HttpHandler losing =
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          try (exchange) {
            Requests.send("POST", site.address().resolve("/put-back"), body);
          } catch (Exception e) {
            throw new IOException(e);
          }
        };

    assertThat(site.putBack(intercepting(1, losing), 3, COMMAND))
        .contains("0 of 2,500 records were put back, and 1,000 more may have been")
        .contains(ADVICE)
        .doesNotContain("nothing was changed");

    assertThat(good()).isEqualTo(1_000);
    site.putBack(0, "~/before --undo=~/monday --kind=note --save=~/again");
    assertThat(good()).isZero();
  }

  @Test
  void aValueThatTheStorageRefusesDoesNotHoldUpTheRest() throws Exception {
    site.put(NOTES, Map.of("a", "x".repeat(300_000), "b", "good"));
    site.backUp("tuesday");
    site.put(NOTES, Map.of("a", "bad", "b", "bad"));
    URI master = intercepting(1, exchange -> answer(exchange, 413, "{\"error\":\"too large\"}"));

    assertThat(site.putBack(master, 4, "~/tuesday --kind=note --save=~/before"))
        .contains("1 records were put back", "skipped note/a");
  }

  @Test
  void aSignalIsReported() throws Exception {
    Path held = home.resolve("held");
    URI master = intercepting(2, exchange -> Files.createFile(held));
    Process command = start("-Xmx128m", "monday", master);
    try {
      await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(held));
      command.destroy();
      assertThat(outputOf(command))
          .containsOnlyOnce("1,000 of 2,500 records were put back, and 1,000 more may have been")
          .contains(ADVICE);
    } finally {
      command.destroyForcibly();
    }
  }

  @Test
  void aSmallHeapIsNamed() throws Exception {
    for (int i = 0; i < 400; i++) {
      site.put(NOTES, Map.of("large" + i, "x".repeat(100_000)));
    }
    site.backUp("tuesday");
    Process command = start("-Xmx24m", "tuesday", site.address());
    try {
      assertThat(outputOf(command))
          .contains("nothing was changed", "REGISTRAR_JAVA_OPTS", "--prefix")
          .doesNotContain("\tat ");
      assertThat(command.exitValue()).isEqualTo(3);
    } finally {
      command.destroyForcibly();
    }
  }

  private Process start(String heap, String backup, URI master) throws IOException {
    return new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            heap,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            io.registrar.cli.Main.class.getName(),
            "put-back",
            backup,
            "--kind=note",
            "--save=before",
            "--master=" + master)
        .directory(home.toFile())
        .redirectErrorStream(true)
        .redirectOutput(home.resolve("output").toFile())
        .start();
  }

  private String outputOf(Process command) throws IOException {
    await().atMost(Duration.ofMinutes(2)).until(() -> !command.isAlive());
    return Files.readString(home.resolve("output"));
  }
}
