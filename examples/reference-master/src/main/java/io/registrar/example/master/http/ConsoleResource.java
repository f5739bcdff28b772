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
 * The console, pages for people: {@code /}, and the files that it is made of below {@code
 * /console/}. They fetch nothing but this master's own answers, and browsers are told to allow them
 * nothing else.
 */
final class ConsoleResource implements Resource {
  private static final String FOLDER = "/console/";
  private static final String FIRST = "index.html";
  private static final Pattern NAME = Pattern.compile("[a-z-]+[.](css|js|svg)");

  private static final Map<String, String> TYPES =
      Map.of(
          "css", "text/css; charset=utf-8",
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  /** With trusted types, no text can become markup, whatever a script does with it. */
  private static final String OWN_ALONE =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  @Inject
  ConsoleResource() {}

  @Override
  public void install(Routes routes) {
    routes.get("/", Permission.READ, ConsoleResource::first);
    routes.get(FOLDER + "{file}", Permission.NONE, ConsoleResource::file);
  }

  private static void first(Context ctx) throws IOException {
    Query.of(ctx, List.of());
    send(ctx, FIRST);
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
          .header("Content-Security-Policy", OWN_ALONE)
          .header("X-Content-Type-Options", "nosniff")
          .header("Referrer-Policy", "no-referrer")
          .header("Cache-Control", "no-cache") // all files are of one release
          .result(file.readAllBytes());
    }
  }

  private static RequestException missing(String name) {
    return new RequestException(404, "the console has no file '" + name + "'; it begins at /");
  }
}
