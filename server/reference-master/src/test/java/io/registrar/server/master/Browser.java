package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A real browser without a window, and one page in it: Chromium, told what to do by its own
 * protocol. The drivers of Maven Central need a second program of the browser's very version, or
 * bring browsers along, and a test needs six of its words.
 */
final class Browser extends BrowserPage {
  private Browser(ProcessTree processes, URI page) {
    super(processes, page);
  }

  /** The program and how to start it without a window; the test is left out where it is not. */
  static List<String> command(Path profile, String... more) {
    Stream<String> own =
        Stream.of(
            program("chromium"),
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

  @Override
  void open(String address) {
    tell("Page.navigate", Map.of("url", address));
  }

  /** What each request has from now on, such as what it logs in with. */
  void sendWith(Map<String, String> headers) {
    tell("Network.enable", Map.of());
    tell("Network.setExtraHTTPHeaders", Map.of("headers", headers));
  }

  /** From now on the user cancels whenever the browser asks for a password. */
  void cancelLogins() {
    tell("Fetch.enable", Map.of("handleAuthRequests", true));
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

  /** How large the page is from now on. */
  void resize(int width, int height) {
    tell(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  @Override
  JsonNode run(String script) {
    JsonNode outcome =
        tell(
            "Runtime.evaluate",
            Map.of("expression", script, "returnByValue", true, "awaitPromise", true));
    assertThat(outcome.has("exceptionDetails")).as(outcome.toString()).isFalse();
    return outcome.at("/result/value");
  }

  @Override
  void keys(String keys) {
    for (char key : keys.toCharArray()) {
      Map<String, Object> which =
          key == '\t'
              ? Map.of("key", "Tab", "windowsVirtualKeyCode", 9)
              : Map.of("key", "" + key, "text", "" + key);
      for (String type : List.of("keyDown", "keyUp")) {
        Map<String, Object> event = new HashMap<>(which);
        event.put("type", type);
        tell("Input.dispatchKeyEvent", event);
      }
    }
  }

  @Override
  void onEvent(JsonNode event) {
    String method = event.path("method").asText();
    String request = event.at("/params/requestId").asText();
    if (method.equals("Fetch.requestPaused")) {
      send("Fetch.continueRequest", Map.of("requestId", request));
    } else if (method.equals("Fetch.authRequired")) {
      send(
          "Fetch.continueWithAuth",
          Map.of("requestId", request, "authChallengeResponse", Map.of("response", "CancelAuth")));
    } else if (method.equals("Runtime.exceptionThrown")
        || method.equals("Log.entryAdded")
            && event.at("/params/entry/level").asText().equals("error")
            && !event.at("/params/entry/source").asText().equals("network")) {
      complain(event);
    }
  }
}
