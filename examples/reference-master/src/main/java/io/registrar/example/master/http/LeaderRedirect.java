package io.registrar.example.master.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.registrar.example.master.Leader;
import io.registrar.example.master.NotKnownException;
import io.registrar.example.master.Standby;
import io.registrar.example.master.access.Permission;
import io.registrar.example.master.flag.MasterFlags;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stands in front of the resources while this master does not lead: sends whoever wants to change
 * something, or asks what only the leader knows, to the leader with 307, so that the method and the
 * body stay; and asks them to come again while there is none. {@code /redirect} is for who only
 * wants to know where the leader is.
 */
final class LeaderRedirect {
  static final String PATH = "/redirect";
  private static final Set<HandlerType> READING =
      Set.of(HandlerType.GET, HandlerType.HEAD, HandlerType.OPTIONS);
  private static final int TEMPORARY_REDIRECT = 307;

  private final Leader leader;
  private final MasterFlags flags;

  @Inject
  LeaderRedirect(Leader leader, MasterFlags flags) {
    this.leader = leader;
    this.flags = flags;
  }

  void install(RoutesConfig config, Routes routes) {
    routes.get(PATH, Permission.NONE, this::show);
    config.exception(NotLeadingException.class, (e, ctx) -> redirect(ctx, target(ctx)));
  }

  /**
   * Whether a request was the leader's to answer, and was sent there. Asked before its body is read
   * and judged, which is the leader's to do as well.
   */
  boolean takes(Context ctx) {
    boolean changes = leader.standby().isPresent() && !READING.contains(ctx.method());
    if (changes) {
      redirect(ctx, target(ctx));
    }
    return changes;
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    if (leader.registrar().isPresent() && flags.election().canBeFound(flags.ip())) {
      send(ctx, leader.registrar().get().master().address(), "/");
    } else if (leader.registrar().isPresent()) {
      sendHere(ctx);
    } else {
      redirect(ctx, "/");
    }
  }

  private void redirect(Context ctx, String target) {
    try {
      Optional<Standby> standby = leader.standby();
      Optional<URI> there = standby.isPresent() ? standby.get().leader() : Optional.empty();
      if (there.isPresent()) {
        send(ctx, there.get().toString(), target);
      } else {
        ErrorMapper.answer(notYet(standby.isPresent()), ctx);
      }
    } catch (NotKnownException e) {
      ErrorMapper.answer(
          new RequestException(
              503, "who leads cannot be found out (" + e.getMessage() + "); try again later"),
          ctx);
    }
  }

  private static RequestException notYet(boolean elected) {
    return new RequestException(
        503,
        elected
            ? "no master leads at the moment; nothing was changed: try again later"
            : "this master does not lead yet; try again later");
  }

  /** This master was told no address of its own: whoever asks has found one. */
  private static void sendHere(Context ctx) {
    ctx.header("Location", "/");
    JsonResponses.error(
        ctx,
        TEMPORARY_REDIRECT,
        "this is the leader, where you have asked; for it to tell an address, start it with"
            + " --advertise_ip=ADDRESS");
  }

  private static void send(Context ctx, String known, String target) {
    String address = asAsked(ctx, known);
    String base = address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    ctx.header("Location", base + target);
    JsonResponses.error(
        ctx, TEMPORARY_REDIRECT, "this is the leader's to answer; it is at " + address);
  }

  /**
   * The leader's address for this request. Whoever has come over TLS goes on over TLS: while a
   * cluster gets it, its leader is known by an address without.
   */
  static String asAsked(Context ctx, String known) {
    return ctx.req().isSecure() ? known.replaceFirst("^http:", "https:") : known;
  }

  /** What was asked for, as it was written. */
  private static String target(Context ctx) {
    String query = ctx.req().getQueryString();
    return PercentText.ofHeader(ctx.req().getRequestURI() + (query == null ? "" : "?" + query));
  }
}
