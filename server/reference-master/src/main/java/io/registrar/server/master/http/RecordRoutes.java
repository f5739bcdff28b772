package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.RecordId;
import io.registrar.admin.internal.http.Routes;
import java.util.function.Function;

/**
 * Routes about one record, such as an agent: under {@code /agents/{id}}, and under {@code
 * /agent?id=} for the ids that a path cannot carry.
 */
final class RecordRoutes {
  private final Routes routes;
  private final String singular;
  private final String prefix;

  /**
   * @param noun the singular name of the record type
   */
  RecordRoutes(Routes routes, String noun) {
    this.routes = routes;
    this.singular = "/" + noun;
    this.prefix = "/" + noun + "s/";
  }

  /** Handles a request for one record. */
  @FunctionalInterface
  interface RecordHandler {
    void handle(Context ctx, String id);
  }

  RecordRoutes get(Permission permission, RecordHandler handler) {
    return add(HandlerType.GET, permission, handler);
  }

  RecordRoutes put(Permission permission, RecordHandler handler) {
    return add(HandlerType.PUT, permission, handler);
  }

  RecordRoutes delete(Permission permission, RecordHandler handler) {
    return add(HandlerType.DELETE, permission, handler);
  }

  /** Adds an action below the record's path. */
  RecordRoutes post(String action, Permission permission, RecordHandler handler) {
    return add(HandlerType.POST, "/" + action, permission, handler);
  }

  private RecordRoutes add(HandlerType method, Permission permission, RecordHandler handler) {
    // An empty id produces this path, which the {id} route does not match.
    routes.add(method, prefix, permission, ctx -> "", ctx -> RecordId.wellFormed(""));
    return add(method, "", permission, handler);
  }

  private RecordRoutes add(
      HandlerType method, String below, Permission permission, RecordHandler handler) {
    add(method, prefix + "{id}" + below, permission, ctx -> RecordId.ofPath(ctx, prefix), handler);
    add(method, singular + below, permission, ctx -> RecordId.ofQuery(ctx, singular), handler);
    return this;
  }

  private void add(
      HandlerType method,
      String path,
      Permission permission,
      Function<Context, String> id,
      RecordHandler handler) {
    routes.add(method, path, permission, id, ctx -> handler.handle(ctx, id.apply(ctx)));
  }
}
