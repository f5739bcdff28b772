package io.registrar.server.master;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.admin.internal.route.OpenApiResource;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What {@code openapi.json} promises. Every request that a test makes of a {@link RunningMaster} is
 * held against it: the status must be among those of the route, and the bodies of the answer, and
 * of a request that was granted, must fit their schemas.
 */
final class ApiDescription {
  private static final ObjectMapper JSON = new ObjectMapper();
  static final JsonNode DOCUMENT = read();

  private ApiDescription() {}

  /** Fails if this exchange is not as the document has it; routes that it lacks are not judged. */
  static void check(String method, String target, String request, int status, JsonNode answer) {
    Optional<JsonNode> operation = operation(method, target.replaceFirst("[?].*", ""));
    if (operation.isEmpty()) {
      return;
    }
    String exchange = method + " " + target + " " + request + " -> " + status + " " + answer;
    JsonNode described = operation.get().path("responses").path("" + status);
    require(!described.isMissingNode(), "a status that openapi.json does not tell", exchange);
    if (!method.equals("HEAD")) {
      fit(schema(resolved(described)), answer, exchange);
    }
    JsonNode body = operation.get().path("requestBody");
    if (status < 300 && !body.isMissingNode() && !request.isEmpty()) {
      fit(schema(body), parse(request), exchange);
    }
  }

  /** The described operation at a path, by the most exact of the templates. */
  private static Optional<JsonNode> operation(String method, String path) {
    String name = method.equals("HEAD") ? "get" : method.toLowerCase(Locale.ROOT);
    JsonNode exact = DOCUMENT.path("paths").path(path);
    if (!exact.isMissingNode()) {
      return Optional.ofNullable(exact.get(name));
    }
    for (Map.Entry<String, JsonNode> template : DOCUMENT.path("paths").properties()) {
      String pattern =
          template.getKey().replace("{role}", ".+").replaceAll("[{][a-z]+[}]", "[^/]+");
      if (Pattern.matches(pattern, path)) {
        return Optional.ofNullable(template.getValue().get(name));
      }
    }
    return Optional.empty();
  }

  private static JsonNode schema(JsonNode body) {
    return body.path("content").path("application/json").path("schema");
  }

  private static JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? DOCUMENT.at(node.get("$ref").asText().substring(1)) : node;
  }

  private static void fit(JsonNode unresolved, JsonNode value, String what) {
    JsonNode schema = resolved(unresolved);
    if (schema.has("anyOf")) {
      AssertionError last = null;
      for (JsonNode one : schema.get("anyOf")) {
        try {
          fit(one, value, what);
          return;
        } catch (AssertionError e) {
          last = e;
        }
      }
      throw Objects.requireNonNull(last);
    }
    String type = schema.path("type").asText("any");
    require(isOf(type, value), "no " + type + ": " + value, what);
    if (schema.has("enum")) {
      boolean among = false;
      for (JsonNode one : schema.get("enum")) {
        among |= one.equals(value);
      }
      require(among, value + " is none of " + schema.get("enum"), what);
    }
    if (schema.has("pattern")) {
      String pattern = schema.get("pattern").asText();
      require(Pattern.matches(pattern, value.asText()), value + " is no " + pattern, what);
    }
    for (JsonNode name : schema.path("required")) {
      require(value.has(name.asText()), "without " + name, what);
    }
    for (JsonNode element : value.isArray() ? value : JSON.createArrayNode()) {
      fit(schema.path("items"), element, what);
    }
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      JsonNode known = schema.path("properties").path(field.getKey());
      JsonNode others = schema.path("additionalProperties");
      require(
          !known.isMissingNode() || !others.isBoolean() || others.asBoolean(),
          "with " + field.getKey(),
          what);
      fit(known.isMissingNode() ? others : known, field.getValue(), what);
    }
  }

  private static boolean isOf(String type, JsonNode value) {
    return switch (type) {
      case "object" -> value.isObject();
      case "array" -> value.isArray();
      case "string" -> value.isTextual();
      case "boolean" -> value.isBoolean();
      case "number" -> value.isNumber();
      case "integer" -> value.isNumber() && value.doubleValue() % 1 == 0;
      default -> true;
    };
  }

  private static void require(boolean holds, String otherwise, String what) {
    if (!holds) {
      throw new AssertionError(otherwise + "; in " + what);
    }
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new AssertionError(text, e);
    }
  }

  private static JsonNode read() {
    try {
      return OpenApiResource.read(Optional.of(ApiDescription.class.getResource("/openapi.json")));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
