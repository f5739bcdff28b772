package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.PercentText;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.operation.UpdateQuota;
import io.registrar.record.Quota;
import io.registrar.record.Roles;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** Resource guarantees and limits of roles: {@code /quota} and {@code /quota/{role}}. */
record QuotaResource(Changes changes, ReadSource readSource) implements Resource {
  private static final String NAME = "quota";
  private static final String PREFIX = "/quota/";
  // A role may contain slashes, as in /quota/eng/build.
  private static final String ONE = PREFIX + "<role>";

  @Inject
  QuotaResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/quota", Permission.READ, readSource.listing(Quota.TYPE, "quotas"));
    routes.put(ONE, Permission.CHANGE, this::put);
    routes.delete(ONE, Permission.CHANGE, this::remove);
  }

  private void put(Context ctx) {
    String role = role(ctx);
    RecordBody sent =
        RecordBody.parse(
            RequestBody.read(ctx), NAME, List.of("guarantees", "limits"), List.of("role"));
    JsonBody body = sent.fields();
    Quota quota =
        JsonBody.valid(() -> new Quota(role, body.amounts("guarantees"), body.amounts("limits")));
    if (quota.isDefault()) {
      throw RequestException.malformed(
          "a quota needs a guarantee or a limit; use DELETE to remove a role's quota");
    }
    changes.perform(
        ctx,
        sent.withPreconditions(changes.now(), Quota.TYPE, role, new UpdateQuota(List.of(quota))),
        quotas -> answer(quotas.get(0)));
  }

  private void remove(Context ctx) {
    String role = role(ctx);
    Operation<Quota> operation =
        edit -> {
          Quota known =
              edit.get(Quota.TYPE, role)
                  .orElseThrow(
                      () ->
                          new Refusal(
                              Refusal.Cause.UNKNOWN, "the role '" + role + "' has no quota"));
          new UpdateQuota(List.of(new Quota(role, Map.of(), Map.of()))).perform(edit);
          return known;
        };
    changes.perform(ctx, operation, QuotaResource::answer);
  }

  private static ChangeResponse answer(Quota quota) {
    return ChangeResponse.of(200, NAME, Quota.TYPE, quota);
  }

  private static String role(Context ctx) {
    Query.of(ctx, List.of());
    String role = PercentText.ofPath(ctx.req().getRequestURI().substring(PREFIX.length()));
    return JsonBody.valid(() -> Roles.require(role));
  }
}
