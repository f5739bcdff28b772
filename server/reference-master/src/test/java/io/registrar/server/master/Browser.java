package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A real browser without a window, and one page in it: Chromium, told what to do by its own
 * protocol. The drivers of Maven Central need a second program of the browser's very version, or
 * bring browsers along, and a test needs six of its words.
 */
final class Browser implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Browser.class);
  private static final String MISSING =
      "chromium is not on the PATH, so no page is looked at in a browser";
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ProcessTree processes;
  private final WebSocket page;
  private final AtomicInteger said = new AtomicInteger();
  private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<String> complaints = new ConcurrentLinkedQueue<>();

  private Browser(ProcessTree processes, URI page) {
    this.processes = processes;
    this.page = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(page, new Ear()).join();
  }

  /** The program and how to start it without a window; the test is left out where it is not. */
  static List<String> command(Path profile, String... more) {
    Optional<Path> program =
        Pattern.compile(File.pathSeparator)
            .splitAsStream(System.getenv("PATH"))
            .map(folder -> Path.of(folder, "chromium"))
            .filter(Files::isExecutable)
            .findFirst();
    if (program.isEmpty()) {
      LOG.warn(MISSING); // the build goes on, and what it left out is to be seen
    }
    assumeTrue(program.isPresent(), MISSING);
    Stream<String> own =
        Stream.of(
            program.get().toString(),
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--user-data-dir=" + profile);
    List<String> command = new ArrayList<>(Stream.concat(own, Stream.of(more)).toList());
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox"); // without which it does not start as root
    }
    return command;
  }

  static Browser start(Path profile) throws IOException, InterruptedException {
    ProcessTree processes =
        new ProcessTree(command(profile, "--remote-debugging-port=0", "about:blank"), profile);
    try {
      Path port = profile.resolve("DevToolsActivePort");
      await().atMost(PATIENCE).until(() -> Files.exists(port) && Files.size(port) > 0);
      URI list = URI.create("http://127.0.0.1:" + Files.readAllLines(port).get(0) + "/json/list");
      HttpClient http = HttpClient.newHttpClient();
      Optional<URI> page =
          await("a page").atMost(PATIENCE).until(() -> firstPage(http, list), Optional::isPresent);
      return new Browser(processes, page.orElseThrow()).attentive();
    } catch (IOException | RuntimeException e) {
      processes.close();
      throw e;
    }
  }

  /** The list may be empty at first, and may name targets that are not pages. */
  private static Optional<URI> firstPage(HttpClient http, URI list)
      throws IOException, InterruptedException {
    String targets =
        http.send(HttpRequest.newBuilder(list).build(), BodyHandlers.ofString()).body();
    for (JsonNode target : JSON.readTree(targets)) {
      if (target.path("type").asText().equals("page")) {
        return Optional.of(URI.create(target.path("webSocketDebuggerUrl").asText()));
      }
    }
    return Optional.empty();
  }

  private Browser attentive() {
    tell("Log.enable", Map.of());
    tell("Runtime.enable", Map.of());
    return this;
  }

  /** Goes to an address; what is there has not been loaded yet. */
  void open(String address) {
    tell("Page.navigate", Map.of("url", address));
  }

  /** What each request has from now on, such as what it logs in with. */
  void sendWith(Map<String, String> headers) {
    tell("Network.enable", Map.of());
    tell("Network.setExtraHTTPHeaders", Map.of("headers", headers));
  }

  /** From now on requests for these URLs fail. */
  void block(String... patterns) {
    tell("Network.setBlockedURLs", Map.of("urls", List.of(patterns)));
  }

  /** From now on every answer takes so much longer. */
  void delay(Duration latency) {
    tell("Network.enable", Map.of());
    tell(
        "Network.emulateNetworkConditions",
        Map.of(
            "offline",
            false,
            "latency",
            latency.toMillis(),
            "downloadThroughput",
            -1,
            "uploadThroughput",
            -1));
  }

  void liveIn(String zone) {
    tell("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
  }

  /** Gives the field of this name a value, as if it were typed. */
  void type(String field, String value) {
    run(
        """
        {
          const field = document.querySelector("[name=%s]");
          field.focus();
          field.value = %s;
          field.dispatchEvent(new Event("input", {bubbles: true}));
        }
        """
            .formatted(field, JSON.valueToTree(value)));
  }

  /** How large the page is from now on. */
  void resize(int width, int height) {
    tell(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** What a script gives, which runs in the page. */
  JsonNode run(String script) {
    JsonNode outcome =
        tell(
            "Runtime.evaluate",
            Map.of("expression", script, "returnByValue", true, "awaitPromise", true));
    assertThat(outcome.has("exceptionDetails")).as(outcome.toString()).isFalse();
    return outcome.at("/result/value");
  }

  /** Waits until the page shows this text, and gives all that it shows. */
  String awaitText(String text) {
    return await("'" + text + "' on the page")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> run("document.body?.innerText ?? ''").asText(), all -> all.contains(text));
  }

  /** Presses the first thing that is called so, once it can be pressed. */
  void press(String name) {
    String script =
        "(() => { const found = [...document.querySelectorAll('button:enabled, a')]"
            + ".find(one => one.innerText === "
            + JSON.valueToTree(name)
            + "); found?.click(); return found !== undefined; })()";
    await("'" + name + "' to press").atMost(PATIENCE).until(() -> run(script).asBoolean());
  }

  /** What the browser held against the page: faults of scripts, and what it was not allowed. */
  List<String> complaints() {
    return List.copyOf(complaints);
  }

  private JsonNode tell(String method, Map<String, ?> parameters) {
    ObjectNode message = JSON.createObjectNode();
    int id = said.incrementAndGet();
    message.put("id", id).put("method", method).set("params", JSON.valueToTree(parameters));
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    answers.put(id, answer);
    page.sendText(message.toString(), true).join();
    return answer.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Override
  public void close() throws InterruptedException {
    page.abort();
    processes.close();
  }

  /** Hears answers, and what else the browser says. */
  private final class Ear implements WebSocket.Listener {
    private final StringBuilder message = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      message.append(part);
      if (last) {
        hear(message.toString());
        message.setLength(0);
      }
      socket.request(1);
      return CompletableFuture.completedFuture(null);
    }

    private void hear(String text) {
      JsonNode heard;
      try {
        heard = JSON.readTree(text);
      } catch (IOException e) {
        throw new AssertionError(text, e);
      }
      String method = heard.path("method").asText();
      if (heard.has("id")) {
        CompletableFuture<JsonNode> answer = answers.remove(heard.get("id").asInt());
        if (heard.has("error")) {
          answer.completeExceptionally(new AssertionError(text));
        } else {
          answer.complete(heard.get("result"));
        }
      } else if (method.equals("Runtime.exceptionThrown")
          || method.equals("Log.entryAdded")
              && heard.at("/params/entry/level").asText().equals("error")
              && !heard.at("/params/entry/source").asText().equals("network")) {
        complaints.add(text);
      }
    }
  }
}
