package io.registrar.server.master.http;

import io.registrar.Operation;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.Registry;
import java.util.List;

/**
 * The JSON body that describes an agent: {@code {"hostname", "port", "attributes": {}, "resources":
 * {}}}.
 */
final class AgentBody {
  private static final List<String> FIELDS = List.of("hostname", "port", "attributes", "resources");
  private static final List<String> READ_ONLY =
      List.of("id", "state", "since", "deactivated", "drain");
  private static final int MAX_PORT = 65_535;

  private final RecordBody body;
  private final AgentInfo info;

  private AgentBody(RecordBody body, AgentInfo info) {
    this.body = body;
    this.info = info;
  }

  static AgentBody read(byte[] bytes) {
    RecordBody body = RecordBody.parse(bytes, "agent", FIELDS, READ_ONLY);
    JsonBody fields = body.fields();
    return new AgentBody(
        body,
        JsonBody.valid(
            () ->
                new AgentInfo(
                    MachineNames.strip(fields.text("hostname")),
                    fields.integer("port", 1, MAX_PORT),
                    fields.texts("attributes"),
                    fields.amounts("resources"))));
  }

  AgentInfo info() {
    return info;
  }

  /** Wraps the operation so that it is refused if the body's read-only fields do not match. */
  <R> Operation<R> withPreconditions(Registry now, String id, Operation<R> operation) {
    return body.withPreconditions(now, Agent.TYPE, id, operation);
  }
}
