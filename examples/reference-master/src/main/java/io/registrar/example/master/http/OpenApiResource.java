package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.example.master.access.Permission;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** Serves the OpenAPI description at {@code /openapi.json}. */
final class OpenApiResource implements Resource {
  static final String FILE = "/openapi.json";

  @Inject
  OpenApiResource() {}

  @Override
  public void install(Routes routes) {
    routes.get(FILE, Permission.NONE, OpenApiResource::show);
  }

  private static void show(Context ctx) throws IOException {
    ctx.contentType("application/json").result(read());
  }

  static byte[] read() throws IOException {
    try (InputStream file =
        Objects.requireNonNull(OpenApiResource.class.getResourceAsStream(FILE), FILE)) {
      return file.readAllBytes();
    }
  }
}
