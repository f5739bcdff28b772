package io.registrar.admin.internal.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Objects;
import java.util.Optional;

/** Serves the OpenAPI description at {@code /openapi.json}. */
public record OpenApiResource(Extension extension) implements Resource {
  private static final String FILE = "openapi.json";

  @Override
  public void install(Routes routes) {
    routes.get(
        "/" + FILE,
        Permission.NONE,
        ctx -> ctx.contentType("application/json").result(read(extension.file(FILE)).toString()));
  }

  /** The admin port's document, with the paths, components and title of another one. */
  public static JsonNode read(Optional<URL> more) throws IOException {
    ObjectMapper json = new ObjectMapper();
    try (InputStream own =
        Objects.requireNonNull(OpenApiResource.class.getResourceAsStream(FILE))) {
      JsonNode document = json.readTree(own);
      if (more.isPresent()) {
        try (InputStream added = more.get().openStream()) {
          json.readerForUpdating(document).readValue(added);
        }
      }
      return document;
    }
  }
}
