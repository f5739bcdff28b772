package io.registrar.server.master;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A route of openapi.json, and whom the document lets in there. */
record DescribedRoute(String method, String path, JsonNode operation) {
  private static final List<String> RANKS = List.of("reader", "operator", "administrator");

  static List<DescribedRoute> all() {
    List<DescribedRoute> all = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : ApiDescription.DOCUMENT.get("paths").properties()) {
      for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
        String method = operation.getKey().toUpperCase(Locale.ROOT);
        all.add(new DescribedRoute(method, path.getKey(), operation.getValue()));
      }
    }
    return all;
  }

  JsonNode rules() {
    return operation.path("security");
  }

  /**
   * @param caller a role, "nobody", or "stranger" for an agent that asks about another
   */
  boolean letsIn(String caller) {
    boolean in = rules().isMissingNode();
    for (JsonNode rule : rules()) {
      String role = rule.at("/login/0").asText();
      in |=
          role.equals(caller)
              || RANKS.contains(role) && RANKS.indexOf(caller) > RANKS.indexOf(role);
    }
    return in;
  }

  boolean mayAnswer(String caller, int status) {
    return letsIn(caller)
        ? status != 401 && status != 403
        : status == (caller.equals("nobody") ? 401 : 403);
  }

  /** About this agent, where it is about one; it need not be there. */
  URI at(RunningMaster master, String agent) {
    StringBuilder target =
        new StringBuilder(
            path.replace("/members/{id}", "/members/9")
                .replace("{id}", agent)
                .replace("{role}", "web")
                .replace("{file}", "main.js"));
    char before = '?';
    for (JsonNode given : operation.path("parameters")) {
      String reference = given.path("$ref").asText();
      JsonNode parameter =
          reference.isEmpty() ? given : ApiDescription.DOCUMENT.at(reference.substring(1));
      if (parameter.path("in").asText().equals("query") && parameter.path("required").asBoolean()) {
        target.append(before).append(parameter.get("name").asText()).append('=').append(agent);
        before = '&';
      }
    }
    return URI.create(master.address().toString() + target);
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
