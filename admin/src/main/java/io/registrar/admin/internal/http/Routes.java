package io.registrar.admin.internal.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.registrar.admin.internal.access.Permission;
import java.util.function.Function;

/**
 * Registers routes, each of which must declare a permission. Every GET route also serves HEAD, so a
 * load balancer's HEAD probe sees the same status.
 */
public final class Routes {
  private static final Function<Context, String> NO_AGENT = ctx -> "";

  private final RoutesConfig routes;
  private final Filter leaderFilter;
  private final Filter localFilter;

  /** Runs before every route. */
  @FunctionalInterface
  public interface Filter {
    /**
     * Returns whether the request may proceed; otherwise a response has been sent.
     *
     * @param agent extracts the id of the agent that the request concerns
     */
    boolean allows(Context ctx, Permission permission, Function<Context, String> agent);
  }

  /**
   * @param leaderFilter redirects writes to the leader
   * @param localFilter handles requests locally, even on a standby
   */
  public Routes(RoutesConfig routes, Filter leaderFilter, Filter localFilter) {
    this.routes = routes;
    this.leaderFilter = leaderFilter;
    this.localFilter = localFilter;
  }

  public Routes get(String path, Permission permission, Handler handler) {
    return add(HandlerType.GET, path, permission, NO_AGENT, handler);
  }

  public Routes put(String path, Permission permission, Handler handler) {
    return add(HandlerType.PUT, path, permission, NO_AGENT, handler);
  }

  /** A change that concerns this master alone, or that needs no leader. */
  public Routes putLocal(String path, Permission permission, Handler handler) {
    return add(localFilter, HandlerType.PUT, path, permission, NO_AGENT, handler);
  }

  public Routes post(String path, Permission permission, Handler handler) {
    return add(HandlerType.POST, path, permission, NO_AGENT, handler);
  }

  public Routes delete(String path, Permission permission, Handler handler) {
    return add(HandlerType.DELETE, path, permission, NO_AGENT, handler);
  }

  /** A route about one agent. */
  public Routes add(
      HandlerType method,
      String path,
      Permission permission,
      Function<Context, String> agent,
      Handler handler) {
    return add(leaderFilter, method, path, permission, agent, handler);
  }

  private Routes add(
      Filter before,
      HandlerType method,
      String path,
      Permission permission,
      Function<Context, String> agent,
      Handler handler) {
    Handler guarded =
        ctx -> {
          if (before.allows(ctx, permission, agent)) {
            handler.handle(ctx);
          }
        };
    routes.addHttpHandler(method, path, guarded);
    if (method.equals(HandlerType.GET)) {
      routes.addHttpHandler(HandlerType.HEAD, path, guarded);
    }
    return this;
  }
}
