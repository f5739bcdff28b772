package io.registrar.server.master.http;

import io.registrar.admin.internal.http.JsonBody;
import io.registrar.record.MachineId;
import java.util.List;
import java.util.Optional;

/** Parses machines, each {@code {"hostname", "ip"}} with at least one of the two fields. */
final class MachineBody {
  private MachineBody() {}

  /** Leaves host names as they are written, for {@link MachineNames} to look them up. */
  static List<MachineId> read(JsonBody body, String field) {
    return body.objects(field, List.of("hostname", "ip")).stream().map(MachineBody::id).toList();
  }

  /** As in Mesos, an empty field is the same as none. */
  private static MachineId id(JsonBody machine) {
    Optional<String> hostname = machine.findText("hostname").filter(text -> !text.isEmpty());
    Optional<String> ip =
        machine.findText("ip").map(MachineNames::strip).filter(text -> !text.isEmpty());
    return JsonBody.valid(() -> new MachineId(hostname, ip));
  }
}
