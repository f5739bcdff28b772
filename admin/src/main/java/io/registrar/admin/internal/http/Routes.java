package io.registrar.admin.internal.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.registrar.admin.internal.access.Permission;
import java.util.function.Function;

/**
 * Registers routes, each of which must declare a permission, and passes {@link PrivateKinds}. Every
 * GET route also serves HEAD, so a load balancer's HEAD probe sees the same status.
 */
public final class Routes {
  private static final Function<Context, String> NO_AGENT = ctx -> "";

  private final RoutesConfig routes;
  private final AccessFilter access;
  private final LeaderRedirect redirect;

  Routes(RoutesConfig routes, AccessFilter access, LeaderRedirect redirect) {
    this.routes = routes;
    this.access = access;
    this.redirect = redirect;
  }

  public Routes get(String path, Permission permission, Handler handler) {
    return add(HandlerType.GET, path, permission, NO_AGENT, handler);
  }

  public Routes put(String path, Permission permission, Handler handler) {
    return add(HandlerType.PUT, path, permission, NO_AGENT, handler);
  }

  /** A change that concerns this master alone, or that needs no leader. */
  public Routes local(HandlerType method, String path, Permission permission, Handler handler) {
    return guard(method, path, permission, NO_AGENT, handler);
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
    Handler atLeader =
        ctx -> {
          if (!redirect.redirectIfWrite(ctx)) {
            handler.handle(ctx);
          }
        };
    return guard(method, path, permission, agent, atLeader);
  }

  private Routes guard(
      HandlerType method,
      String path,
      Permission permission,
      Function<Context, String> agent,
      Handler handler) {
    String route = method + " " + path;
    Handler guarded =
        ctx -> {
          access.admit(ctx, permission, agent);
          PrivateKinds.of(ctx).admit(ctx, route);
          handler.handle(ctx);
        };
    routes.addHttpHandler(method, path, guarded);
    if (method.equals(HandlerType.GET)) {
      routes.addHttpHandler(HandlerType.HEAD, path, guarded);
    }
    return this;
  }
}
