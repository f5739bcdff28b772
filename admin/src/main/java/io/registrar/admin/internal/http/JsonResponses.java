package io.registrar.admin.internal.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.http.MimeTypes;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Writes JSON responses in UTF-8. */
public final class JsonResponses {
  private static final String JSON_TYPE = "application/json";
  private static final JsonFactory JSON = new JsonFactory();

  private JsonResponses() {}

  /** Writes the fields of a response. */
  @FunctionalInterface
  public interface Content {
    void writeTo(JsonGenerator json) throws IOException;
  }

  /** Sends one JSON object, buffered in memory. */
  public static void send(Context ctx, int status, Content fields) {
    ctx.status(status).contentType(JSON_TYPE).result(toBytes(ReadSource.age(ctx), fields));
  }

  /** Sends one JSON object outside the router. Does not block. */
  public static void send(Response response, int status, Content fields, Callback callback) {
    response.setStatus(status);
    response.getHeaders().put(MimeTypes.Type.APPLICATION_JSON.getContentTypeField());
    response.write(true, ByteBuffer.wrap(toBytes(Optional.empty(), fields)), callback);
  }

  private static byte[] toBytes(Optional<Duration> age, Content fields) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
    try {
      write(age, bytes, fields);
    } catch (IOException e) {
      throw new IllegalStateException("cannot serialize the response", e);
    }
    return bytes.toByteArray();
  }

  /** Streams one JSON object of any length. */
  public static void stream(Context ctx, Content fields) throws IOException {
    StreamedBody.send(ctx, JSON_TYPE, out -> write(ReadSource.age(ctx), out, fields));
  }

  /** Sends an error, whose message says what was wrong and what to do. */
  static void error(Context ctx, int status, String message) {
    send(ctx, status, json -> json.writeStringField("error", message));
  }

  /** Writes a field whose value is JSON already. */
  public static void writeRaw(JsonGenerator json, byte[] value) throws IOException {
    json.writeRawValue(new String(value, StandardCharsets.UTF_8));
  }

  /** Writes a field whose value is the list of the given values. */
  public static <V> void writeAll(
      JsonGenerator json, String field, Codec<V> codec, Stream<V> values) throws IOException {
    json.writeArrayFieldStart(field);
    for (Iterator<V> each = values.iterator(); each.hasNext(); ) {
      writeRaw(json, codec.encode(each.next(), null));
    }
    json.writeEndArray();
  }

  /** Sends one record in its stored form, or 404. */
  public static void record(Context ctx, Registry registry, RecordKey key, String name) {
    byte[] stored =
        registry
            .records()
            .bytes(key)
            .orElseThrow(
                () ->
                    new RequestException(
                        404, "the " + name + " '" + key.id() + "' is not in the registry"));
    send(
        ctx,
        200,
        json -> {
          json.writeNumberField("version", registry.version());
          json.writeFieldName(name);
          writeRaw(json, stored);
        });
  }

  /** Streams the given records in their stored form. */
  public static <V> void records(
      Context ctx, Registry registry, RecordType<V> type, String name, Stream<V> values)
      throws IOException {
    stream(
        ctx,
        json -> {
          json.writeNumberField("version", registry.version());
          json.writeArrayFieldStart(name);
          for (Iterator<V> each = values.iterator(); each.hasNext(); ) {
            writeRaw(json, registry.records().bytes(type.keyOf(each.next())).orElseThrow());
          }
          json.writeEndArray();
        });
  }

  private static void write(Optional<Duration> age, OutputStream out, Content fields)
      throws IOException {

    try (JsonGenerator json = JSON.createGenerator(out)) {
      // Closing the open brackets after a failure would make a part look like the whole.
      json.disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT);
      json.writeStartObject();
      if (age.isPresent()) {
        json.writeNumberField("ageMillis", age.get().toMillis());
      }
      fields.writeTo(json);
      json.writeEndObject();
    }
  }
}
