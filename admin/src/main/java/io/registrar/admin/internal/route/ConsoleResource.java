package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Serves the web console at {@code /} and its assets under {@code /console/}. The console fetches
 * only from this master, which its content security policy enforces.
 */
final class ConsoleResource implements Resource {
  private static final String FOLDER = "/console/";
  private static final String INDEX = "index.html";
  private static final Pattern NAME = Pattern.compile("[a-z-]+[.](css|js|svg)");

  private static final Map<String, String> TYPES =
      Map.of(
          "css", "text/css; charset=utf-8",
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  /** Trusted Types prevent scripts from turning text into markup. */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private final Extension extension;

  ConsoleResource(Extension extension) {
    this.extension = extension;
  }

  @Override
  public void install(Routes routes) {
    routes.get("/", Permission.READ, this::index);
    routes.get(FOLDER + "{file}", Permission.NONE, this::file);
  }

  private void index(Context ctx) throws IOException {
    Query.of(ctx, List.of());
    send(ctx, INDEX);
  }

  private void file(Context ctx) throws IOException {
    Query.of(ctx, List.of());
    String name = ctx.pathParam("file");
    if (!NAME.matcher(name).matches()) {
      throw missing(name);
    }
    send(ctx, name);
  }

  private void send(Context ctx, String name) throws IOException {
    URL found =
        extension
            .file("console/" + name)
            .orElseGet(() -> ConsoleResource.class.getResource("console/" + name));
    if (found == null) {
      throw missing(name);
    }
    try (InputStream file = found.openStream()) {
      ctx.contentType(TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain"))
          .header("Content-Security-Policy", CONTENT_SECURITY_POLICY)
          .header("X-Content-Type-Options", "nosniff")
          .header("Referrer-Policy", "no-referrer")
          .header("Cache-Control", "no-cache") // never mix files from different releases
          .result(file.readAllBytes());
    }
  }

  private static RequestException missing(String name) {
    return new RequestException(404, "the console has no file '" + name + "'; its start page is /");
  }
}
