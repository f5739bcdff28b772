package io.registrar.cli.inspect;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Passes the server-sent events of a master's {@code /watch} to a printer. */
final class EventReader {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A standby whose copy is older than this has probably lost its storage. */
  private static final long STALE_MILLIS = 30_000;

  private final BufferedReader lines;
  private final ChangePrinter printer;

  EventReader(InputStream in, ChangePrinter printer) {
    this.lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    this.printer = printer;
    printer.discard();
  }

  /** Reads to the end of the next update or heartbeat, and returns the position to resume from. */
  String advance() throws IOException {
    Map<String, String> event = new HashMap<>();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] field = line.split(" ", 2);
      event.put(field[0], field[field.length - 1]);
      if (line.isEmpty()) {
        take(event.getOrDefault("event:", ""), event.getOrDefault("data:", ""));
        String id = event.get("id:");
        if (id != null && !"reset".equals(event.get("event:"))) {
          return id;
        }
        event.clear();
      }
    }
    throw new EOFException("the master has closed the stream");
  }

  private void take(String event, String data) throws IOException {
    if (event.equals("reset")) {
      printer.reset();
    } else if (event.equals("put") || event.equals("delete")) {
      change(data);
    } else if (event.equals("commit")) {
      printer.commit(JSON.readTree(data).path("version").asLong());
    } else if (JSON.readTree(data).path("ageMillis").asLong() > STALE_MILLIS) {
      throw new IOException("the master's copy of the records is out of date");
    }
  }

  /** Cuts a value out of the text instead of parsing it, to get the very bytes that are stored. */
  private void change(String data) throws IOException {
    try (JsonParser json = JSON.createParser(data)) {
      json.nextToken();
      json.nextFieldName();
      String kind = json.nextTextValue();
      json.nextFieldName();
      RecordKey key = new RecordKey(kind, json.nextTextValue());
      int afterId = Math.toIntExact(json.currentLocation().getCharOffset());
      if (data.charAt(afterId) == '}') {
        printer.delete(key);
        return;
      }
      String value = data.substring(data.indexOf(':', afterId) + 1, data.length() - 1);
      byte[] bytes =
          data.startsWith(",\"json\"", afterId)
              ? value.getBytes(StandardCharsets.UTF_8)
              : Base64.getDecoder().decode(value.replace("\"", ""));
      printer.put(new StoredRecord(key, bytes));
    }
  }
}
