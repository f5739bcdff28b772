package io.registrar.admin.internal.watch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.internal.registrar.watch.WatchPosition;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Writes the server-sent events of {@code /watch}. Each has one line of JSON. */
record WatchEvents(OutputStream out) {
  /** Its empty id makes a client that loses the connection before the commit start afresh again. */
  void reset(String reason, boolean wentBack) throws IOException {
    write("reset", object().put("reason", reason).put("wentBack", wentBack) + "\nid:");
  }

  /** A {@code put}, or a {@code delete} if there is no value. */
  void change(RecordKey key, Optional<byte[]> value) throws IOException {
    Optional<StoredRecord> record = value.map(bytes -> new StoredRecord(key, bytes));
    String line = record.map(SnapshotFile::line).orElseGet(() -> key(key).toString());
    if (line.indexOf('\r') >= 0) { // JSON allows it between tokens, but it would end the line here
      line = key(key).put("base64", value.orElseThrow()).toString();
    }
    write(value.isPresent() ? "put" : "delete", line);
  }

  void commit(WatchPosition at) throws IOException {
    ObjectNode data = object().put("registry", at.id()).put("epoch", at.epoch());
    write("commit", data.put("version", at.version()) + "\nid: " + at);
    out.flush();
  }

  /** Carries the position, so that a client whose kind of record seldom changes can resume. */
  void heartbeat(WatchPosition at, long ageMillis) throws IOException {
    write("heartbeat", object().put("ageMillis", ageMillis) + "\nid: " + at);
    out.flush();
  }

  /** Says why the stream ends. It is a comment, so clients reconnect as after any other end. */
  void failed(String reason) throws IOException {
    out.write((": " + reason.replaceAll("[\\r\\n]+", " ") + "\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private void write(String event, String data) throws IOException {
    out.write(("event: " + event + "\ndata: " + data + "\n\n").getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectNode key(RecordKey key) {
    return object().put("kind", key.kind()).put("id", key.id());
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
