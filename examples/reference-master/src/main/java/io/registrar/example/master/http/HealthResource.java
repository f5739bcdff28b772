package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.example.master.Leader;
import io.registrar.example.master.access.Permission;
import io.registrar.record.Registry;
import jakarta.inject.Inject;

/** Liveness ({@code /health/live}) and leadership ({@code /health/ready}) probes. */
final class HealthResource implements Resource {
  private final Leader leader;

  @Inject
  HealthResource(Leader leader) {
    this.leader = leader;
  }

  @Override
  public void install(Routes routes) {
    routes.get("/health/live", Permission.NONE, HealthResource::live);
    routes.get("/health/ready", Permission.NONE, this::ready);
  }

  private static void live(Context ctx) {
    JsonResponses.send(ctx, 200, json -> json.writeStringField("status", "live"));
  }

  private void ready(Context ctx) {
    if (leader.standby().isPresent()) {
      throw new RequestException(
          503, "this master is a standby; " + LeaderRedirect.PATH + " redirects to the leader");
    }
    Registrar registrar = Changes.registrar(leader);
    if (registrar.terminated().isDone()) {
      throw new RequestException(
          503, "this master is no longer the leader; ask the current leader");
    }
    Registry registry = registrar.registry();
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeStringField("status", "leading");
          json.writeNumberField("epoch", registry.epoch());
          json.writeNumberField("version", registry.version());
        });
  }
}
