package io.registrar.example.master.http;

import io.registrar.admin.internal.http.JsonBody;
import io.registrar.record.MachineId;
import java.util.List;

/** Parses machines, each {@code {"hostname", "ip"}} with at least one of the two fields. */
final class MachineBody {
  private static final String FIELD = "machines";

  private MachineBody() {}

  /** Reads the field {@code "machines"}. */
  static List<MachineId> read(JsonBody body) {
    return body.objects(FIELD, List.of("hostname", "ip")).stream()
        .map(
            machine ->
                JsonBody.valid(
                    () -> new MachineId(machine.findText("hostname"), machine.findText("ip"))))
        .toList();
  }
}
