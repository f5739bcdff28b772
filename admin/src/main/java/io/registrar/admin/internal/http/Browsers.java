package io.registrar.admin.internal.http;

import io.javalin.http.Context;
import java.util.Set;
import org.eclipse.jetty.util.StringUtil;

/** What differs in the answers to a browser. */
final class Browsers {
  /** The routes that a person opens. */
  private static final Set<String> PAGES = Set.of("/", "/login");

  /** A browser asks its user for a password at the scheme Basic, and not at this one. */
  static final String QUIET_CHALLENGE = "Bearer realm=\"registrar\"";

  private static final String PAGE =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>TITLE · Registrar</title>
      <link rel="stylesheet" href="console/style.css">
      <main>
      <h1>TITLE</h1>
      <p>MESSAGE</p>
      <p><a href="login">Log in</a>, or <a href="./">open the console</a>.</p>
      </main>
      """;

  private Browsers() {}

  /** Whether the console's script has sent the request. It shows ages and lost logins itself. */
  static boolean isConsole(Context ctx) {
    return "registrar-console".equals(ctx.header("X-Requested-With"));
  }

  /** Whether the browser would show the answer as it is. */
  static boolean opensPage(Context ctx) {
    String accepted = ctx.header("Accept");
    return PAGES.contains(ctx.path()) && accepted != null && accepted.startsWith("text/html,");
  }

  static void sendError(Context ctx, int status, String message) {
    // Once its user gives up, a browser may ask again without the password that was wrong.
    String said =
        status == 401
            ? "The name or the password is wrong, or none was given."
            : "The master says: " + message + ".";
    ctx.status(status)
        .contentType("text/html; charset=utf-8")
        .header(
            "Content-Security-Policy",
            "default-src 'none'; style-src 'self'; frame-ancestors 'none'")
        .result(
            PAGE.replace("TITLE", status == 401 ? "Not logged in" : "Cannot open this page")
                .replace("MESSAGE", StringUtil.sanitizeXmlString(said)));
  }
}
