package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.NotLeadingException;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.failover.FailoverStatus;
import io.registrar.server.master.AgentReregistration;
import jakarta.inject.Inject;
import java.util.List;

/** Serves {@code /failover}: agent re-registration counts since this master became leader. */
record FailoverResource(AgentReregistration agentReregistration) implements Resource {
  @Inject
  FailoverResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/failover", Permission.READ, this::show);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    FailoverStatus status = agentReregistration.status().orElseThrow(NotLeadingException::new);
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeNumberField("recovered", status.recovered());
          json.writeNumberField("reregistered", status.returned());
          json.writeNumberField("missing", status.missing());
          json.writeNumberField("limited", status.limited());
          json.writeNumberField("unreachable", status.unreachable());
          json.writeNumberField("refused", agentReregistration.refused());
          json.writeNumberField("pruned", agentReregistration.pruned());
          json.writeBooleanField("stopped", status.stopped());
        });
  }
}
