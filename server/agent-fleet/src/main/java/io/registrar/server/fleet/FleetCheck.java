package io.registrar.server.fleet;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.server.fleet.AgentStatus.Presence;
import java.io.IOException;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Compares a master's records with a fleet's expected states. Acknowledged records must be present
 * and unchanged, and records that were never requested must be absent.
 *
 * <p>An unanswered request may have either outcome, and agents that were marked unreachable after a
 * failover are counted separately.
 */
final class FleetCheck {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Population population;
  private final ExpectedStates expectedStates;
  private final Findings findings = new Findings();
  private final Set<Integer> seen = new HashSet<>();

  private FleetCheck(Population population, ExpectedStates expectedStates) {
    this.population = population;
    this.expectedStates = expectedStates;
  }

  /**
   * @param registry the master's whole registry as JSON
   * @throws IOException if it cannot be read, or is truncated
   */
  static Findings of(byte[] registry, Population population, ExpectedStates expectedStates)
      throws IOException {
    FleetCheck check = new FleetCheck(population, expectedStates);
    try (JsonParser json = JSON.getFactory().createParser(registry)) {
      check.readTop(json);
    }
    expectedStates.forEach(check::requirePresent);
    return check.findings;
  }

  private void readTop(JsonParser json) throws IOException {
    expect(json.nextToken() == JsonToken.START_OBJECT, "not a JSON object");
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      String field = json.currentName();
      json.nextToken();
      if (field.equals("records")) {
        readKinds(json);
      } else {
        findings.about(field, json.getText());
      }
    }
    expect(json.currentToken() == JsonToken.END_OBJECT, "truncated");
  }

  private void readKinds(JsonParser json) throws IOException {
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      boolean agents = json.currentName().equals("agent");
      json.nextToken();
      if (!agents) {
        json.skipChildren();
        continue;
      }
      while (json.nextToken() == JsonToken.START_OBJECT) {
        compare(JSON.readTree(json));
      }
    }
  }

  private void compare(JsonNode record) {
    String id = record.path("id").asText();
    OptionalInt number = population.number(id);
    if (!population.claims(id)) {
      findings.others++;
    } else if (number.isEmpty() || !expectedStates.knows(number.getAsInt())) {
      findings.problem("unexpected: " + id + " is in the registry, but never registered");
    } else if (!seen.add(number.getAsInt())) {
      findings.problem("unexpected: " + id + " is in the registry twice");
    } else {
      compare(number.getAsInt(), record);
    }
  }

  private void compare(int agent, JsonNode record) {
    ExpectedStates.Account account = expectedStates.account(agent);
    if (account.possible().stream().anyMatch(status -> matches(agent, status, record))) {
      findings.agreed(account.isCertain());
    } else if (account.possible().stream()
        .anyMatch(status -> isMarkedUnreachable(agent, status, record))) {
      findings.markedUnreachable++;
    } else {
      findings.problem(
          "changed: "
              + population.id(agent)
              + " should be "
              + account.possible()
              + ", but is "
              + record);
    }
  }

  private boolean matches(int agent, AgentStatus status, JsonNode record) {
    if (!record.path("state").asText().equals(status.presence().name())) {
      return false;
    }
    // The record may have fields of the master's own besides those that the agent reported.
    JsonNode reported = population.description(agent, status.generation());
    return record.has("since") == (status.presence() == Presence.UNREACHABLE)
        && reported.properties().stream()
            .allMatch(field -> field.getValue().equals(record.get(field.getKey())));
  }

  /** Whether the agent had this registration, but was marked unreachable after a failover. */
  private boolean isMarkedUnreachable(int agent, AgentStatus status, JsonNode record) {
    return status.presence() == Presence.REGISTERED
        && matches(agent, new AgentStatus(Presence.UNREACHABLE, status.generation()), record);
  }

  private void requirePresent(int agent, ExpectedStates.Account account) {
    if (seen.contains(agent)) {
      return;
    }
    boolean mayBeAbsent =
        account.possible().stream().anyMatch(status -> status.presence() == Presence.ABSENT);
    if (mayBeAbsent) {
      findings.agreed(account.isCertain());
    } else {
      findings.problem(
          "lost: "
              + population.id(agent)
              + " was acknowledged as "
              + account.possible()
              + ", but is not in the registry");
    }
  }

  private static void expect(boolean holds, String otherwise) throws IOException {
    if (!holds) {
      throw new IOException("the master's registry is " + otherwise);
    }
  }
}
