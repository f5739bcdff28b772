package io.registrar.release;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** The agents, built only from the events of whichever master serves {@code /watch}. */
final class AgentMirror {
  private final List<Integer> ports;
  private volatile Map<String, String> agents = Map.of();
  private final AtomicInteger updates = new AtomicInteger();
  private String position = "";

  AgentMirror(List<Integer> ports) {
    this.ports = List.copyOf(ports);
  }

  Map<String, String> agents() {
    return agents;
  }

  int updates() {
    return updates.get();
  }

  /** Goes from master to master while the condition holds. */
  Void followWhile(BooleanSupplier wanted) throws InterruptedException {
    for (int turn = 0; wanted.getAsBoolean(); turn++) {
      try {
        follow(ports.get(turn % ports.size()), wanted);
      } catch (IOException e) {
        Thread.sleep(100); // spares masters that are starting
      }
    }
    return null;
  }

  private void follow(int port, BooleanSupplier wanted) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + port + "/watch?kind=agent");
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setReadTimeout(15_000);
    connection.setRequestProperty("Last-Event-ID", position);
    try (BufferedReader in =
        new BufferedReader(
            new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
      Map<String, String> next = new HashMap<>(agents);
      String event = "";
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith("event: ")) {
          event = line.substring("event: ".length());
        } else if (line.startsWith("data: ")) {
          apply(event, line, next);
        } else if (line.startsWith("id: ")) {
          position = line.substring("id: ".length());
          agents = Map.copyOf(next);
          updates.incrementAndGet();
          if (!wanted.getAsBoolean()) {
            return;
          }
        }
      }
    } finally {
      connection.disconnect();
    }
  }

  private static void apply(String event, String data, Map<String, String> to) {
    String id = data.replaceFirst(".*?\"id\":\"([^\"]*)\".*", "$1");
    if (event.equals("reset")) {
      to.clear();
    } else if (event.equals("put")) {
      to.put(id, data);
    } else if (event.equals("delete")) {
      to.remove(id);
    }
  }
}
