package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/**
 * Who is a member, to tell a change from a step that was done already.
 *
 * @param members the list of {@code GET /members}
 */
record Roster(JsonNode members) {
  boolean has(int id) {
    return withId(id).findAny().isPresent();
  }

  boolean votes(int id) {
    return voter(id).findAny().isPresent();
  }

  /** Looks up no name, because this machine may resolve it otherwise than the members do. */
  boolean votesAt(int id, String address) {
    return voter(id)
        .anyMatch(it -> bare(it.path("address").asText()).equalsIgnoreCase(bare(address)));
  }

  private Stream<JsonNode> voter(int id) {
    return withId(id).filter(it -> !it.path("role").asText().equals("learner"));
  }

  private Stream<JsonNode> withId(int id) {
    return members.valueStream().filter(it -> it.path("id").asInt() == id);
  }

  /** A master accepts an IPv6 address without brackets too, and lists it with them. */
  private static String bare(String address) {
    return address.replace("[", "").replace("]", "");
  }
}
