package io.registrar.server.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonDocument;
import io.registrar.record.MachineId;
import io.registrar.record.MaintenanceSchedule;
import io.registrar.record.MaintenanceWindow;
import io.registrar.record.Unavailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Translates the bodies that Apache Mesos documents for maintenance and weights. */
final class MesosBody {
  private MesosBody() {}

  /** Reads an object with these fields, or Mesos's bare array as its field {@code list}. */
  static JsonBody listOrObject(byte[] bytes, String list, List<String> fields) {
    JsonNode body = JsonDocument.parseAny(bytes);
    JsonNode object = body.isArray() ? JsonNodeFactory.instance.objectNode().set(list, body) : body;
    return JsonBody.of(JsonDocument.requireObject(object, fields), "", fields);
  }

  /** Mesos has one schedule, and leaves the field out when it has no windows. */
  static MaintenanceSchedule schedule(byte[] bytes) {
    List<String> fields = List.of("windows");
    JsonBody body = JsonBody.of(JsonDocument.parseExact(bytes, fields), "", fields);
    List<JsonBody> windows =
        body.has("windows")
            ? body.objects("windows", List.of("machine_ids", "unavailability"))
            : List.of();
    return new MaintenanceSchedule(
        MaintenanceSchedule.DEFAULT_NAME, windows.stream().map(MesosBody::window).toList());
  }

  private static MaintenanceWindow window(JsonBody window) {
    List<MachineId> machines = MachineBody.read(window, "machine_ids");
    JsonBody when = window.object("unavailability", List.of("start", "duration"));
    Instant start = Instant.EPOCH.plus(nanoseconds(when, "start"));
    Optional<Duration> duration =
        when.has("duration") ? Optional.of(nanoseconds(when, "duration")) : Optional.empty();
    return JsonBody.valid(
        () -> new MaintenanceWindow(machines, new Unavailability(start, duration)));
  }

  private static Duration nanoseconds(JsonBody when, String field) {
    return Duration.ofNanos(when.object(field, List.of("nanoseconds")).int64("nanoseconds"));
  }
}
