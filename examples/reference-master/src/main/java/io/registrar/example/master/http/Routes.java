package io.registrar.example.master.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.registrar.example.master.access.Permission;
import java.util.function.Function;

/**
 * Where a resource says what it answers to, and which right that takes: there is no route without.
 * What answers GET answers HEAD too, in the same way: a balancer that looks with HEAD sees the same
 * status.
 */
final class Routes {
  private static final Function<Context, String> NO_AGENT = ctx -> "";

  private final RoutesConfig routes;
  private final Gate gate;
  private final Gate here;

  /** Stands before all routes. */
  @FunctionalInterface
  interface Gate {
    /**
     * Whether a request may go on; if not, it is answered.
     *
     * @param agent tells which agent it is about
     */
    boolean opens(Context ctx, Permission permission, Function<Context, String> agent);
  }

  /**
   * @param gate sends changes on to the leader
   * @param here has this master answer, leading or not
   */
  Routes(RoutesConfig routes, Gate gate, Gate here) {
    this.routes = routes;
    this.gate = gate;
    this.here = here;
  }

  Routes get(String path, Permission permission, Handler handler) {
    return add(HandlerType.GET, path, permission, NO_AGENT, handler);
  }

  Routes put(String path, Permission permission, Handler handler) {
    return add(HandlerType.PUT, path, permission, NO_AGENT, handler);
  }

  /** A change that concerns this master alone, or that needs no leader. */
  Routes putHere(String path, Permission permission, Handler handler) {
    return add(here, HandlerType.PUT, path, permission, NO_AGENT, handler);
  }

  Routes post(String path, Permission permission, Handler handler) {
    return add(HandlerType.POST, path, permission, NO_AGENT, handler);
  }

  Routes delete(String path, Permission permission, Handler handler) {
    return add(HandlerType.DELETE, path, permission, NO_AGENT, handler);
  }

  /** A route about one agent. */
  Routes add(
      HandlerType method,
      String path,
      Permission permission,
      Function<Context, String> agent,
      Handler handler) {
    return add(gate, method, path, permission, agent, handler);
  }

  private Routes add(
      Gate before,
      HandlerType method,
      String path,
      Permission permission,
      Function<Context, String> agent,
      Handler handler) {
    Handler guarded =
        ctx -> {
          if (before.opens(ctx, permission, agent)) {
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
