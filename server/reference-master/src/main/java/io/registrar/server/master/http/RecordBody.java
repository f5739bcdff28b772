package io.registrar.server.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonDocument;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The body of a request that puts one record: either its writable fields, or an edited GET
 * response. Read-only fields are accepted if they match the resulting record.
 */
final class RecordBody {
  private final JsonBody fields;
  private final SeenVersion version;
  private final Map<String, JsonNode> shown = new LinkedHashMap<>();

  private RecordBody(
      JsonNode record,
      String path,
      SeenVersion version,
      List<String> settable,
      List<String> readOnly) {
    ObjectNode set = record.deepCopy();
    for (String field : readOnly) {
      JsonNode value = set.remove(field);
      if (value != null) {
        shown.put(field, value);
      }
    }
    this.fields = JsonBody.of(set, path, settable);
    this.version = version;
  }

  /**
   * Reads a body.
   *
   * @param name the field that holds the record in a response
   * @param settable the fields that the request sets
   * @param readOnly the read-only fields
   */
  static RecordBody parse(byte[] bytes, String name, List<String> settable, List<String> readOnly) {
    JsonNode body = JsonDocument.parse(bytes, settable);
    if (!body.path(name).isObject()) {
      return new RecordBody(body, "", new SeenVersion(Optional.empty()), settable, readOnly);
    }
    SeenVersion version = SeenVersion.in(JsonBody.of(body, "", SeenVersion.withMetadata(name)));
    return new RecordBody(body.get(name), name + ".", version, settable, readOnly);
  }

  /** The writable fields. */
  JsonBody fields() {
    return fields;
  }

  /** The registry version given in the body. */
  SeenVersion version() {
    return version;
  }

  /**
   * Wraps the operation so that it is refused if the version or the read-only fields do not match.
   *
   * @param now the current registry
   * @param id the id of the record that the operation puts
   */
  <R> Operation<R> withPreconditions(
      Registry now, RecordType<?> type, String id, Operation<R> operation) {
    Operation<R> current = version.unchanged(now, type, id, operation);
    if (shown.isEmpty()) {
      return current;
    }
    return edit -> {
      R result = current.perform(edit);
      checkReadOnlyFields(edit, type, id);
      return result;
    };
  }

  private <V> void checkReadOnlyFields(RegistryEdit edit, RecordType<V> type, String id)
      throws Refusal {
    Optional<V> record = edit.get(type, id);
    if (record.isEmpty()) {
      return;
    }
    JsonNode stored = JsonDocument.parse(type.codec().encode(record.get(), null), List.of());
    for (Map.Entry<String, JsonNode> field : shown.entrySet()) {
      JsonNode has = stored.get(field.getKey());
      if (!Objects.equals(has, field.getValue())) {
        throw new Refusal(
            Refusal.Cause.CONFLICT,
            "'"
                + field.getKey()
                + "' is "
                + JsonDocument.shown(field.getValue())
                + " in the body, and "
                + (has == null ? "absent" : JsonDocument.shown(has))
                + " in the resulting record; the field is read-only: leave it out");
      }
    }
  }
}
