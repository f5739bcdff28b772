package io.registrar.admin.internal.http;

import io.javalin.http.Context;
import io.registrar.Principal;
import io.registrar.admin.internal.access.Identity;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines the principal recorded in the history, normally the authenticated name. The header is
 * used for anonymous requests and for identities that may act on behalf of others.
 */
public final class Caller {
  public static final String HEADER = "X-Registrar-Principal";
  private static final String IDENTITY_ATTRIBUTE = Caller.class.getName();
  private static final Principal ANONYMOUS = new Principal("anonymous");

  private Caller() {}

  /** Attaches the authenticated identity to the request. */
  public static void setIdentity(Context ctx, Identity identity) {
    ctx.attribute(IDENTITY_ATTRIBUTE, identity);
  }

  /** The authenticated identity, if any. */
  public static Optional<Identity> known(Context ctx) {
    return Optional.ofNullable(ctx.attribute(IDENTITY_ATTRIBUTE));
  }

  public static Principal of(Context ctx) {
    return of(ctx.attribute(IDENTITY_ATTRIBUTE), ctx.header(HEADER));
  }

  public static Principal of(@Nullable Identity identity, @Nullable String header) {
    if (identity != null && (header == null || identity.speaks() == Identity.Speaks.FOR_ITSELF)) {
      return named("the authenticated name", identity.name());
    }
    return header == null ? ANONYMOUS : named("the header " + HEADER, Utf8Header.decode(header));
  }

  private static Principal named(String what, String name) {
    try {
      return new Principal(name);
    } catch (IllegalArgumentException e) {
      throw RequestException.malformed(what + ": " + e.getMessage());
    }
  }
}
