package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.AccessFilter;
import io.registrar.admin.internal.http.Caller;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import java.util.List;

/**
 * Serves {@code /login}, which makes a browser prompt for credentials even if reads are anonymous.
 * The browser then sends them with later requests.
 */
record LoginResource(AccessRules rules) implements Resource {
  private static final int SEE_OTHER = 303;

  @Override
  public void install(Routes routes) {
    routes.get("/login", Permission.READ, this::ask);
  }

  private void ask(Context ctx) {
    Query.of(ctx, List.of());
    if (rules.credentials().isEmpty()) {
      throw RequestException.plain(
          404,
          "this master has no credentials configured; start it with "
              + rules.spelling().of("credentials")
              + "=FILE");
    }
    if (Caller.known(ctx).isEmpty()) {
      throw RequestException.plain(401, "log in with a name and a password")
          .with("WWW-Authenticate", AccessFilter.CHALLENGE);
    }
    ctx.header("Location", "./"); // relative, so that a proxy's path is kept
    JsonResponses.send(
        ctx,
        SEE_OTHER,
        json -> json.writeStringField("name", Caller.known(ctx).orElseThrow().name()));
  }
}
