package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Debian's Firefox without a window, told what to do by WebDriver BiDi. */
final class Firefox extends BrowserPage {
  private static final String TAB = "\uE004";

  private final String context;

  private Firefox(ProcessTree processes, URI session) {
    super(processes, session);
    tell("session.new", Map.of("capabilities", Map.of()));
    tell("session.subscribe", Map.of("events", List.of("log.entryAdded")));
    context = tell("browsingContext.create", Map.of("type", "tab")).get("context").asText();
  }

  static Firefox start(Path profile) throws IOException, InterruptedException {
    // Without DNS, it reaches nothing but the addresses that a test gives it.
    Files.writeString(profile.resolve("user.js"), "user_pref(\"network.dns.disabled\", true);\n");
    ProcessTree processes =
        new ProcessTree(
            List.of(
                "env",
                "HOME=" + profile,
                program("firefox-esr"),
                "--headless",
                "--no-remote",
                "--profile",
                profile.toString(),
                "--remote-debugging-port=0"),
            profile);
    try {
      Path server = profile.resolve("WebDriverBiDiServer.json");
      await()
          .atMost(PATIENCE.multipliedBy(2))
          .until(() -> Files.exists(server) && Files.size(server) > 0);
      int port = JSON.readTree(server.toFile()).get("ws_port").asInt();
      return new Firefox(processes, URI.create("ws://127.0.0.1:" + port + "/session"));
    } catch (IOException | RuntimeException e) {
      processes.close();
      throw e;
    }
  }

  @Override
  void open(String address) {
    tell(
        "browsingContext.navigate", Map.of("context", context, "url", address, "wait", "complete"));
  }

  /** Only for scripts that give a text, a number, a boolean or nothing. */
  @Override
  JsonNode run(String script) {
    JsonNode outcome =
        tell(
            "script.evaluate",
            Map.of(
                "expression", script, "target", Map.of("context", context), "awaitPromise", true));
    assertThat(outcome.has("exceptionDetails")).as(outcome.toString()).isFalse();
    return outcome.at("/result/value");
  }

  @Override
  void keys(String keys) {
    List<Map<String, String>> actions = new ArrayList<>();
    for (char key : keys.toCharArray()) {
      for (String type : List.of("keyDown", "keyUp")) {
        actions.add(Map.of("type", type, "value", key == '\t' ? TAB : "" + key));
      }
    }
    Map<String, ?> keyboard = Map.of("type", "key", "id", "keyboard", "actions", actions);
    tell("input.performActions", Map.of("context", context, "actions", List.of(keyboard)));
  }

  @Override
  void onEvent(JsonNode event) {
    if (event.at("/params/type").asText().equals("javascript")
        && event.at("/params/level").asText().equals("error")) {
      complain(event);
    }
  }
}
