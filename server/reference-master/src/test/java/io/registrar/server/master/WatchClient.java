package io.registrar.server.master;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A client of {@code /watch}. */
final class WatchClient implements AutoCloseable {
  private final HttpURLConnection connection;
  private final BufferedReader lines;
  private String position = "";

  WatchClient(RunningMaster master, String query, String... header) throws IOException {
    connection =
        (HttpURLConnection) master.address().resolve("/watch" + query).toURL().openConnection();
    connection.setReadTimeout(30_000);
    connection.setRequestProperty("Accept-Encoding", "gzip");
    if (header.length > 0) {
      connection.setRequestProperty(header[0], header[1]);
    }
    assertThat(connection.getResponseCode()).isEqualTo(200);
    assertThat(connection.getContentType()).startsWith("text/event-stream");
    lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
  }

  /** The next update, each event as its name and its data with {@code '} for quotation marks. */
  List<String> update() throws IOException {
    List<String> events = new ArrayList<>();
    String name = "";
    while (true) {
      String line = Objects.requireNonNull(lines.readLine(), "the stream has ended");
      if (line.startsWith("event: ")) {
        name = line.substring(7);
      } else if (line.startsWith("data: ") && !name.equals("heartbeat")) {
        events.add(name + " " + line.substring(6).replace('"', '\''));
      } else if (line.startsWith("id: ")) {
        position = line.substring(4);
      } else if (line.isEmpty() && name.equals("commit")) {
        return events;
      }
    }
  }

  /** The age of the master's copy, as the next heartbeat tells it. */
  long ageMillis() throws IOException {
    String data =
        lines.lines().filter(line -> line.contains("ageMillis")).findFirst().orElseThrow();
    return new ObjectMapper().readTree(data.substring(6)).get("ageMillis").asLong();
  }

  String position() {
    return position;
  }

  /** The lines until the master ends the stream. */
  List<String> rest() {
    return lines.lines().toList();
  }

  @Override
  public void close() {
    connection.disconnect();
  }
}
