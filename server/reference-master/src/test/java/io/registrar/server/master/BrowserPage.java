package io.registrar.server.master;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One page in a browser that takes commands as JSON over a WebSocket. */
abstract class BrowserPage implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BrowserPage.class);
  static final Duration PATIENCE = Duration.ofSeconds(30);
  static final ObjectMapper JSON = new ObjectMapper();

  private final ProcessTree processes;
  private final WebSocket page;
  private final AtomicInteger said = new AtomicInteger();
  private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<String> complaints = new ConcurrentLinkedQueue<>();

  BrowserPage(ProcessTree processes, URI page) {
    this.processes = processes;
    this.page = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(page, new Ear()).join();
  }

  /** The path of a browser; the test is left out where it is missing. */
  static String program(String name) {
    String missing = name + " is not on the PATH, so no page is looked at in that browser";
    Optional<Path> program =
        Pattern.compile(File.pathSeparator)
            .splitAsStream(System.getenv("PATH"))
            .map(folder -> Path.of(folder, name))
            .filter(Files::isExecutable)
            .findFirst();
    if (program.isEmpty()) {
      LOG.warn(missing); // the build goes on, and what it left out is to be seen
    }
    assumeTrue(program.isPresent(), missing);
    return program.get().toString();
  }

  /** Goes to an address; what is there has not been loaded yet. */
  abstract void open(String address);

  /** What a script gives, which runs in the page. */
  abstract JsonNode run(String script);

  /** Presses real keys, among them Tab. */
  abstract void keys(String keys);

  /** Must not wait for an answer. */
  abstract void onEvent(JsonNode event);

  final void complain(JsonNode event) {
    complaints.add(event.toString());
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

  final JsonNode tell(String method, Map<String, ?> parameters) {
    return send(method, parameters).orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  final synchronized CompletableFuture<JsonNode> send(String method, Map<String, ?> parameters) {
    ObjectNode message = JSON.createObjectNode();
    int id = said.incrementAndGet();
    message.put("id", id).put("method", method).set("params", JSON.valueToTree(parameters));
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    answers.put(id, answer);
    page.sendText(message.toString(), true).join();
    return answer;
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
      if (heard.has("id")) {
        CompletableFuture<JsonNode> answer = answers.remove(heard.get("id").asInt());
        if (heard.has("error")) {
          answer.completeExceptionally(new AssertionError(text));
        } else {
          answer.complete(heard.get("result"));
        }
      } else {
        onEvent(heard);
      }
    }
  }
}
