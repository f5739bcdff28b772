package io.registrar.example.flags;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Sets one flag after the other at whichever server answers, each until it is acknowledged, and
 * remembers what was.
 */
final class FlagWriter implements AutoCloseable {
  private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(2);
  private static final Pattern VERSION = Pattern.compile("version=(\\d+)");
  private static final int PATIENCE = 600;

  private final List<Integer> ports;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(ANSWERS_WITHIN).build();
  private final Map<String, String> acknowledged = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final Thread thread = new Thread(this::write, "flag-writer");
  private volatile int leader = -1;
  private volatile long count;
  private volatile boolean closed;
  private long version;

  private FlagWriter(List<Integer> ports) {
    this.ports = List.copyOf(ports);
  }

  static FlagWriter start(List<Integer> ports) {
    FlagWriter writer = new FlagWriter(ports);
    writer.thread.start();
    return writer;
  }

  /** How many flags were set. */
  long acknowledged() {
    return count;
  }

  /** The place of the server that has acknowledged the last one. */
  int leader() {
    return leader;
  }

  private void write() {
    int place = 0;
    for (int number = 1; !closed; number++) {
      String name = "flag-" + number;
      // The value names the server, so a late write by a deposed leader shows as a wrong value.
      while (!closed && !set(place, name, "set at server " + place)) {
        place = (place + 1) % ports.size();
        LockSupport.parkNanos(5_000_000); // none may lead for a moment
      }
    }
  }

  private boolean set(int place, String name, String value) {
    try {
      HttpResponse<String> answer = send(place, "PUT", "/" + name, value);
      Matcher told = VERSION.matcher(answer.body());
      if (answer.statusCode() != 200 || !told.find()) {
        return false;
      }
      long now = Long.parseLong(told.group(1));
      boolean again = answer.body().startsWith("Unchanged"); // its first answer was lost
      if (now <= version && !again) {
        problems.add(name + " is version " + now + ", and so was another one: " + version);
      }
      version = Math.max(version, now);
      acknowledged.put(name, value);
      leader = place;
      count++;
      return true;
    } catch (IOException e) {
      return false; // killed, stopped, or not there yet
    }
  }

  private HttpResponse<String> send(int place, String method, String path, String body)
      throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + ports.get(place) + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .timeout(ANSWERS_WITHIN)
            .method(method, BodyPublishers.ofString(body))
            .build();
    try {
      // A request's own timeout ends with the headers, and a server may be stopped before the body.
      return http.sendAsync(request, BodyHandlers.ofString())
          .get(2 * ANSWERS_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("no answer", e);
    } catch (InterruptedException e) {
      throw new IOException("interrupted", e);
    }
  }

  /** What was acknowledged and is lost or another, or was acknowledged twice. */
  List<String> problems() {
    Map<String, String> found = readAtLeader();
    acknowledged.forEach(
        (name, value) -> {
          if (!value.equals(found.get(name))) {
            problems.add(name + " was acknowledged, and is " + found.get(name));
          }
        });
    return problems;
  }

  /** One more flag tells who leads: its copy is the registry itself. */
  private Map<String, String> readAtLeader() {
    for (int tries = 0; tries < PATIENCE; tries++) {
      int place = tries % ports.size();
      try {
        if (set(place, "last", "one")) {
          return send(place, "GET", "/", "")
              .body()
              .lines()
              .filter(line -> line.contains("="))
              .map(line -> line.split("=", 2))
              .collect(Collectors.toMap(flag -> flag[0], flag -> flag[1]));
        }
      } catch (IOException e) {
        problems.add("the leader does not show its flags: " + e);
      }
      LockSupport.parkNanos(100_000_000);
    }
    throw new IllegalStateException("nobody leads at the end");
  }

  @Override
  public void close() {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
