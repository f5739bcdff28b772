package io.registrar.release;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.admin.internal.route.OpenApiResource;
import io.registrar.server.master.Main;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The master's OpenAPI document has the routes, parameters and JSON fields that it had. This covers
 * those that appear only in states which {@link PromisedHttpTest} does not reach.
 */
class PromisedFieldsTest {
  private final Set<String> today = new TreeSet<>();
  private JsonNode document;

  @BeforeEach
  void read() throws IOException {
    document = OpenApiResource.read(Optional.of(Main.class.getResource("/openapi.json")));
  }

  @Test
  void fieldsOfEverySchema() throws IOException {
    document
        .at("/components/schemas")
        .properties()
        .forEach(schema -> add(schema.getKey(), schema.getValue()));
    PromisedLines.check("fields", today);
  }

  @Test
  void routesAndTheirParameters() throws IOException {
    for (var path : document.get("paths").properties()) {
      for (String method : List.of("get", "put", "post", "delete")) {
        if (path.getValue().has(method)) {
          String route = path.getKey() + " " + method.toUpperCase(Locale.ROOT);
          today.add(route);
          addParameters(route, path.getValue());
          addParameters(route, path.getValue().get(method));
        }
      }
    }
    PromisedLines.check("routes", today);
  }

  private void addParameters(String route, JsonNode holder) {
    for (JsonNode given : holder.path("parameters")) {
      JsonNode named =
          given.has("$ref") ? document.at(given.get("$ref").asText().substring(1)) : given;
      today.add(route + " " + named.get("in").asText() + " " + named.get("name").asText());
    }
  }

  private void add(String path, JsonNode schema) {
    if (schema.has("$ref")) {
      JsonNode named = document.at(schema.get("$ref").asText().substring(1));
      today.add(path + " " + named.path("type").asText("object"));
    } else if (schema.path("type").isTextual()) {
      today.add(path + " " + schema.get("type").asText());
    } else {
      schema.path("type").forEach(type -> today.add(path + " " + type.asText()));
    }
    schema
        .path("properties")
        .properties()
        .forEach(it -> add(path + "." + it.getKey(), it.getValue()));
    if (schema.has("items")) {
      add(path + "[]", schema.get("items"));
    }
  }
}
