package io.registrar.server.master.http;

import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Drain;
import io.registrar.record.RecordIndex;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the agents that meet all given conditions.
 *
 * @param state the agent's status
 * @param search a substring of the id or host name, ignoring case
 * @param attribute {@code NAME=VALUE}, or just {@code NAME} for any value
 * @param machine the host, as maintenance compares it
 */
record AgentFilter(
    Optional<Status> state,
    Optional<String> search,
    Optional<String> attribute,
    Optional<String> machine)
    implements Predicate<Agent> {
  static final List<String> PARAMETERS = List.of("state", "search", "attribute", "machine");

  /** An agent's state, or its drain or activation status. */
  enum Status {
    REGISTERED(agent -> agent.state() == AgentState.REGISTERED),
    UNREACHABLE(agent -> agent.state() == AgentState.UNREACHABLE),
    GONE(agent -> agent.state() == AgentState.GONE),
    DEACTIVATED(Agent::deactivated),
    DRAINING(agent -> hasDrainState(agent, Drain.State.DRAINING)),
    DRAINED(agent -> hasDrainState(agent, Drain.State.DRAINED)),
    DRAINING_OR_DRAINED(agent -> agent.drain().isPresent());

    private final Predicate<Agent> predicate;

    Status(Predicate<Agent> predicate) {
      this.predicate = predicate;
    }

    private static boolean hasDrainState(Agent agent, Drain.State state) {
      return agent.drain().filter(drain -> drain.state() == state).isPresent();
    }

    private static Status read(String text) {
      return Arrays.stream(values())
          .filter(status -> status.name().equals(text.toUpperCase(Locale.ROOT)))
          .findFirst()
          .orElseThrow(
              () ->
                  RequestException.malformed(
                      "the parameter 'state' must be one of "
                          + Arrays.stream(values())
                              .map(status -> status.name().toLowerCase(Locale.ROOT))
                              .collect(Collectors.joining(", "))
                          + "; got '"
                          + text
                          + "'"));
    }
  }

  /** Leaves out the usual status, so that it stays small. */
  private static final RecordIndex<Agent> BY_STATUS =
      RecordIndex.of(
          Agent.TYPE,
          agent ->
              Arrays.stream(Status.values())
                  .filter(status -> status != Status.REGISTERED && status.predicate.test(agent))
                  .map(Status::name)
                  .collect(Collectors.toSet()));

  /** The ids of the agents that meet the conditions and come after this id, in order. */
  Stream<String> select(Records records, String after) {
    Optional<Status> rare = state.filter(status -> status != Status.REGISTERED);
    if (rare.isPresent()) {
      return records.lookUpAfter(BY_STATUS, rare.get().name(), after).filter(this).map(Agent::id);
    }
    if (state.isPresent() || attribute.isPresent() || machine.isPresent()) {
      return records.after(Agent.TYPE, after).filter(this).map(Agent::id);
    }
    String kind = Agent.TYPE.kind();
    if (search.isEmpty()) {
      return records.keysAfter(kind, after).map(RecordKey::id);
    }
    Stream<StoredRecord> stored =
        after.isEmpty()
            ? records.stored(kind) // spares a look-up for each
            : records
                .keysAfter(kind, after)
                .map(key -> new StoredRecord(key, records.bytes(key).orElseThrow()));
    return stored
        .filter(agent -> finds(agent.key().id()) || finds(StoredHostname.of(agent)))
        .map(agent -> agent.key().id());
  }

  static AgentFilter read(Query query) {
    return new AgentFilter(
        query.find("state").map(Status::read),
        query.find("search").map(text -> text.toLowerCase(Locale.ROOT)),
        query.find("attribute"),
        query.find("machine").map(MachineNames::of));
  }

  /** Whether no condition is set. */
  boolean matchesAll() {
    return state.isEmpty() && search.isEmpty() && attribute.isEmpty() && machine.isEmpty();
  }

  @Override
  public boolean test(Agent agent) {
    return state.filter(status -> !status.predicate.test(agent)).isEmpty()
        && (search.isEmpty() || finds(agent.id()) || finds(agent.hostname()))
        && machine.filter(name -> !MachineNames.of(agent.hostname()).equals(name)).isEmpty()
        && attribute.filter(wanted -> !has(agent.attributes(), wanted)).isEmpty();
  }

  private boolean finds(String text) {
    return text.toLowerCase(Locale.ROOT).contains(search.orElseThrow());
  }

  /** Names may contain an equals sign, so the condition cannot be split at one. */
  private static boolean has(Map<String, String> attributes, String wanted) {
    for (Map.Entry<String, String> attribute : attributes.entrySet()) {
      String name = attribute.getKey();
      if (wanted.startsWith(name)
          && (wanted.length() == name.length()
              || wanted.equals(name + "=" + attribute.getValue()))) {
        return true;
      }
    }
    return false;
  }
}
