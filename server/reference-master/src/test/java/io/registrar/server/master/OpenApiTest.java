package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class OpenApiTest {
  private final JsonNode description = ApiDescription.DOCUMENT;

  @Test
  void itDescribesExactlyWhatIsServed() throws Exception {
    Set<String> described = new TreeSet<>();
    for (Map.Entry<String, JsonNode> path : description.get("paths").properties()) {
      path.getValue()
          .fieldNames()
          .forEachRemaining(
              method -> described.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey()));
    }
    // Those that end in / only refuse an empty id, but for the page at the top.
    Set<String> served =
        HttpServerTest.server().routes().stream()
            .filter(route -> !route.endsWith("/") || route.equals("GET /"))
            .filter(route -> !route.startsWith("HEAD "))
            .map(route -> route.replace('<', '{').replace('>', '}'))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(described).isEqualTo(served);
  }

  @Test
  void allReferencesResolve() {
    Set<String> references = new TreeSet<>(description.findValuesAsText("$ref"));
    assertThat(references).hasSizeGreaterThan(40);
    assertThat(references)
        .allSatisfy(
            reference ->
                assertThat(description.at(reference.substring(1)).isMissingNode()).isFalse());
    Set<String> components = new TreeSet<>();
    for (Map.Entry<String, JsonNode> kind : description.get("components").properties()) {
      if (kind.getKey().equals("securitySchemes")) {
        continue; // named by the routes, not referred to
      }
      kind.getValue()
          .fieldNames()
          .forEachRemaining(name -> components.add("#/components/" + kind.getKey() + "/" + name));
    }
    assertThat(components).isEqualTo(references);
  }
}
