package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.registrar.example.master.access.Permission;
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
  interface About {
    void handle(Context ctx, String id);
  }

  RecordRoutes get(Permission permission, About about) {
    return add(HandlerType.GET, permission, about);
  }

  RecordRoutes put(Permission permission, About about) {
    return add(HandlerType.PUT, permission, about);
  }

  RecordRoutes delete(Permission permission, About about) {
    return add(HandlerType.DELETE, permission, about);
  }

  /** Adds an action below the record's path. */
  RecordRoutes post(String action, Permission permission, About about) {
    return add(HandlerType.POST, "/" + action, permission, about);
  }

  private RecordRoutes add(HandlerType method, Permission permission, About about) {
    // An empty id produces this path, which the {id} route does not match.
    routes.add(method, prefix, permission, ctx -> "", ctx -> RecordId.wellFormed(""));
    return add(method, "", permission, about);
  }

  private RecordRoutes add(HandlerType method, String below, Permission permission, About about) {
    add(method, prefix + "{id}" + below, permission, ctx -> RecordId.ofPath(ctx, prefix), about);
    add(method, singular + below, permission, ctx -> RecordId.ofQuery(ctx, singular), about);
    return this;
  }

  private void add(
      HandlerType method,
      String path,
      Permission permission,
      Function<Context, String> id,
      About about) {
    routes.add(method, path, permission, id, ctx -> about.handle(ctx, id.apply(ctx)));
  }
}
