package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.example.master.access.Permission;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

  @Inject
  ConsoleResource() {}

  @Override
  public void install(Routes routes) {
    routes.get("/", Permission.READ, ConsoleResource::index);
    routes.get(FOLDER + "{file}", Permission.NONE, ConsoleResource::file);
  }

  private static void index(Context ctx) throws IOException {
    Query.of(ctx, List.of());
    send(ctx, INDEX);
  }

  private static void file(Context ctx) throws IOException {
    Query.of(ctx, List.of());
    String name = ctx.pathParam("file");
    if (!NAME.matcher(name).matches()) {
      throw missing(name);
    }
    send(ctx, name);
  }

  private static void send(Context ctx, String name) throws IOException {
    try (@Nullable InputStream file = ConsoleResource.class.getResourceAsStream(FOLDER + name)) {
      if (file == null) {
        throw missing(name);
      }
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
