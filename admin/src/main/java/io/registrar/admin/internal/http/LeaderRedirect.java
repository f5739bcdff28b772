package io.registrar.admin.internal.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.config.ListenFlags;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.admin.internal.state.StorageInfo;
import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Redirects writes and leader-only reads from a standby to the leader. Status 307 preserves the
 * method and body. If there is no leader, clients are asked to retry, unless that cannot help.
 * {@code /redirect} only locates the leader.
 */
public record LeaderRedirect(ServedRegistry served, ListenFlags listen) {
  public static final String PATH = "/redirect";
  private static final Set<HandlerType> SAFE_METHODS =
      Set.of(HandlerType.GET, HandlerType.HEAD, HandlerType.OPTIONS);
  private static final int TEMPORARY_REDIRECT = 307;

  public void install(RoutesConfig config, Routes routes) {
    routes.get(PATH, Permission.NONE, this::show);
    config.exception(NotLeadingException.class, (e, ctx) -> redirect(ctx, target(ctx)));
  }

  /**
   * Redirects or refuses a write unless this master leads, and returns whether it did. Runs before
   * the body is read, because validation is also left to the leader.
   */
  public boolean redirectIfWrite(Context ctx) {
    boolean changes = served.registrar().isEmpty() && !SAFE_METHODS.contains(ctx.method());
    if (changes) {
      redirect(ctx, target(ctx));
    }
    return changes;
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    if (served.registrar().isPresent() && listen.canBeFound()) {
      send(ctx, served.address().orElseThrow().toString(), "/");
    } else if (served.registrar().isPresent()) {
      sendHere(ctx);
    } else {
      redirect(ctx, "/");
    }
  }

  private void redirect(Context ctx, String target) {
    Optional<String> lost = new StorageInfo(served).lostDisks();
    if (lost.isPresent()) {
      ErrorMapper.answer(
          RequestException.plain(503, "no master leads, and nothing was changed; " + lost.get()),
          ctx);
      return;
    }
    try {
      Optional<URI> leaderAddress = served.another();
      if (leaderAddress.isPresent()) {
        send(ctx, leaderAddress.get().toString(), target);
      } else {
        ErrorMapper.answer(noLeader(served.standby().isPresent()), ctx);
      }
    } catch (UnavailableException e) {
      ErrorMapper.answer(
          new RequestException(
              503, "cannot determine the leader (" + e.getMessage() + "); try again later"),
          ctx);
    }
  }

  private static RequestException noLeader(boolean elected) {
    return RequestException.plain(
        503,
        elected
            ? "no master leads at the moment; nothing was changed: try again later"
            : "this master does not lead yet; try again later");
  }

  /** This master has no advertised address, so the redirect is relative. */
  private static void sendHere(Context ctx) {
    ctx.header("Location", "/");
    JsonResponses.error(
        ctx,
        TEMPORARY_REDIRECT,
        "this master is the leader; to advertise an address, give its elector one"
            + " (in the reference master, with --advertise_ip=ADDRESS)");
  }

  private static void send(Context ctx, String known, String target) {
    String address = withRequestScheme(ctx, known);
    String base = address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    ctx.header("Location", base + target);
    JsonResponses.error(ctx, TEMPORARY_REDIRECT, "send this request to the leader at " + address);
  }

  /**
   * The leader's address for this request. TLS requests stay on TLS, although the leader advertises
   * an http address while the cluster is migrating to TLS.
   */
  public static String withRequestScheme(Context ctx, String known) {
    return ctx.req().isSecure() ? known.replaceFirst("^http:", "https:") : known;
  }

  /** The request's path and query, undecoded. */
  private static String target(Context ctx) {
    String query = ctx.req().getQueryString();
    return PercentText.ofHeader(ctx.req().getRequestURI() + (query == null ? "" : "?" + query));
  }
}
