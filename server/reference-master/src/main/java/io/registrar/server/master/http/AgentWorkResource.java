package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.Operation;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.operation.DeactivateAgent;
import io.registrar.operation.DrainAgent;
import io.registrar.operation.ReactivateAgent;
import io.registrar.record.Agent;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Routes to drain, deactivate and reactivate an agent. */
record AgentWorkResource(Changes changes) implements Resource {
  @Inject
  AgentWorkResource {}

  @Override
  public void install(Routes routes) {
    new RecordRoutes(routes, "agent")
        .post(
            "drain", Permission.CHANGE, (ctx, id) -> change(ctx, drain(id, RequestBody.read(ctx))))
        .post(
            "drained",
            Permission.CHANGE_AGENT,
            (ctx, id) -> change(ctx, new FinishDrain(id, Instant.now())))
        .post("deactivate", Permission.CHANGE, (ctx, id) -> change(ctx, new DeactivateAgent(id)))
        .post("reactivate", Permission.CHANGE, (ctx, id) -> change(ctx, new ReactivateAgent(id)));
  }

  private void change(Context ctx, Operation<Agent> operation) {
    changes.perform(ctx, operation, agent -> ChangeResponse.of(200, "agent", Agent.TYPE, agent));
  }

  private static DrainAgent drain(String id, byte[] bytes) {
    if (bytes.length == 0) {
      return new DrainAgent(id, Optional.empty(), DrainAgent.Then.KEEP);
    }
    JsonBody body = JsonBody.parse(bytes, List.of("maxGracePeriod", "markGone"));
    return new DrainAgent(
        id,
        body.findDuration("maxGracePeriod"),
        body.isTrue("markGone") ? DrainAgent.Then.MARK_GONE : DrainAgent.Then.KEEP);
  }
}
