package io.registrar.server.fleet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.server.fleet.AgentStatus.Presence;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * A view of a {@link FleetJournal} up to its length when opened. It is streamed line by line,
 * because it may hold millions of requests.
 *
 * @param file must stay open while this is used
 * @param seed the fleet's seed
 * @param bytes the total length of the complete lines
 */
record JournalReader(FileChannel file, long seed, long bytes) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Opens a view of the file; a fleet may be writing to it.
   *
   * @throws IOException if it cannot be read, or is not a fleet journal
   */
  static JournalReader of(FileChannel file) throws IOException {
    String first = reader(file, 0).readLine();
    JsonNode fleet = parse(first == null ? "" : first, 0);
    if (!fleet.has("fleet")) {
      throw new IOException("not a fleet journal: the first line has no seed");
    }
    return new JournalReader(file, fleet.get("fleet").longValue(), wholeLines(file));
  }

  private static long wholeLines(FileChannel file) throws IOException {
    long end = file.size();
    ByteBuffer last = ByteBuffer.allocate(1);
    while (end > 0 && file.read(last.clear(), end - 1) == 1 && last.get(0) != '\n') {
      end--;
    }
    return end;
  }

  /** Replays the whole journal into the expected states. */
  void replay(ExpectedStates expectedStates) throws IOException {
    forEach(
        0,
        line -> {
          if (line.has("sent")) {
            account(line, expectedStates).sent(target(line));
          } else if (line.path("answer").asText().equals("acknowledged")) {
            account(line, expectedStates).acknowledged();
          } else if (line.has("answer")) {
            account(line, expectedStates).failed();
          }
        });
  }

  /**
   * Adds the target of every request since an earlier view as a possible state. Earlier possible
   * states remain.
   */
  void replaySince(JournalReader earlier, ExpectedStates expectedStates) throws IOException {
    forEach(
        earlier.bytes,
        line -> {
          if (line.has("sent")) {
            account(line, expectedStates).mayBecome(target(line));
          }
        });
  }

  private void forEach(long from, Consumer<JsonNode> task) throws IOException {
    BufferedReader lines = reader(file, from);
    long at = from;
    while (at < bytes) {
      String line = lines.readLine();
      if (line == null) {
        throw new IOException("the journal was truncated while being read");
      }
      task.accept(parse(line, at));
      at += line.getBytes(StandardCharsets.UTF_8).length + 1;
    }
  }

  private static JsonNode parse(String line, long at) throws IOException {
    try {
      return JSON.readTree(line);
    } catch (JsonProcessingException e) {
      throw new IOException("not a fleet journal: see the line at byte " + at, e);
    }
  }

  /** The reader must not be closed, because that would close the file. */
  private static BufferedReader reader(FileChannel file, long from) throws IOException {
    return new BufferedReader(
        new InputStreamReader(
            Channels.newInputStream(file.position(from)), StandardCharsets.UTF_8));
  }

  private static ExpectedStates.Account account(JsonNode line, ExpectedStates expectedStates) {
    return expectedStates.account(line.path("agent").asInt());
  }

  private static AgentStatus target(JsonNode line) {
    return new AgentStatus(
        Presence.valueOf(line.get("sent").textValue()), line.path("generation").asInt());
  }
}
