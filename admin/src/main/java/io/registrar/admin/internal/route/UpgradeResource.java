package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.Outcome;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.UpgradeStatus;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.Caller;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.ErrorMapper;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.state.ServedRegistry;
import java.time.Duration;
import java.util.List;

/**
 * Serves {@code /upgrade}: shows the feature level, and lets an operator finish an upgrade once no
 * older release is running.
 */
record UpgradeResource(ServedRegistry served) implements Resource {
  private static final int MAX_SECONDS = 3600;
  private static final int SECONDS = 120;

  @Override
  public void install(Routes routes) {
    routes.get("/upgrade", Permission.READ, this::show);
    routes.post("/upgrade", Permission.ADMINISTER, this::finish);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    send(ctx, Changes.registrar(served).upgradeStatus());
  }

  private void finish(Context ctx) throws RegistrarException {
    int seconds = Query.of(ctx, List.of("seconds")).count("seconds", MAX_SECONDS, SECONDS);
    Registrar registrar = Changes.registrar(served);
    try {
      Outcome<UpgradeStatus> outcome =
          registrar.finishUpgrade(Caller.of(ctx), Duration.ofSeconds(seconds));
      if (outcome instanceof Outcome.Refused<UpgradeStatus> refused) {
        throw ErrorMapper.refusal(refused);
      }
      send(ctx, registrar.upgradeStatus());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RequestException(503, "this master is stopping; retry once there is a new leader");
    }
  }

  private static void send(Context ctx, UpgradeStatus status) {
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeNumberField("level", status.level());
          json.writeNumberField("newest", status.newest());
          json.writeBooleanField("finished", status.isFinished());
          json.writeArrayFieldStart("olderMembers");
          for (String member : status.olderMembers()) {
            json.writeString(member);
          }
          json.writeEndArray();
          if (status.waitsFor().isPresent()) {
            json.writeStringField(
                "waitsFor", PrivateKinds.of(ctx).explanation(ctx, status.waitsFor().get()));
          }
        });
  }
}
