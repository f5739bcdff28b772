package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.Principal;
import io.registrar.example.master.access.Identity;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines the principal recorded in the history, normally the authenticated name. The header is
 * used for anonymous requests and for identities that may act on behalf of others.
 */
final class Caller {
  static final String HEADER = "X-Registrar-Principal";
  private static final String KNOWN = Caller.class.getName();
  private static final Principal NOBODY_IN_PARTICULAR = new Principal("anonymous");

  private Caller() {}

  /** Attaches the authenticated identity to the request. */
  static void isKnown(Context ctx, Identity who) {
    ctx.attribute(KNOWN, who);
  }

  /** The authenticated identity, if any. */
  static Optional<Identity> known(Context ctx) {
    return Optional.ofNullable(ctx.attribute(KNOWN));
  }

  static Principal of(Context ctx) {
    return of(ctx.attribute(KNOWN), ctx.header(HEADER));
  }

  static Principal of(@Nullable Identity who, @Nullable String header) {
    if (who != null && (header == null || who.speaks() == Identity.Speaks.FOR_ITSELF)) {
      return named("the authenticated name", who.name());
    }
    return header == null
        ? NOBODY_IN_PARTICULAR
        : named("the header " + HEADER, HeaderText.read(header));
  }

  private static Principal named(String what, String name) {
    try {
      return new Principal(name);
    } catch (IllegalArgumentException e) {
      throw RequestException.malformed(what + ": " + e.getMessage());
    }
  }
}
