package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.LeaderRedirect;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.record.Registry;
import java.util.Optional;

/** The probes: whether this master lives, whether it leads, and whether it is in order. */
record HealthResource(ServedRegistry served) implements Resource {
  @Override
  public void install(Routes routes) {
    routes.get("/health/live", Permission.NONE, HealthResource::live);
    routes.get("/health/ready", Permission.NONE, this::ready);
    routes.get("/health/in-order", Permission.NONE, this::inOrder);
  }

  private static void live(Context ctx) {
    JsonResponses.send(ctx, 200, json -> json.writeStringField("status", "live"));
  }

  private void ready(Context ctx) {
    if (served.standby().isPresent()) {
      throw RequestException.plain(
          503, "this master is a standby; " + LeaderRedirect.PATH + " redirects to the leader");
    }
    Registrar registrar = Changes.registrar(served);
    if (registrar.hasTerminated()) {
      throw RequestException.plain(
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

  /** The probe needs no login, so it gives no detail of the storage. */
  private void inOrder(Context ctx) {
    served.standby().ifPresent(served::currentCopy);
    Optional<Trouble> trouble = served.elector().flatMap(it -> it.standing().trouble());
    if (trouble.isPresent()) {
      boolean voteOnly = trouble.get().kind() == Trouble.Kind.NO_VOTE;
      throw RequestException.plain(
          503,
          voteOnly
              ? "this master does not vote, or is behind"
              : "this master is not in order; /status says why");
    } else if (served.standby().isEmpty()) {
      ready(ctx);
    } else {
      JsonResponses.send(ctx, 200, json -> json.writeStringField("status", "standby"));
    }
  }
}
