package io.registrar.record;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * [For embedders] An agent of the cluster, in exactly one of three states.
 *
 * @param id its id, unique in the registry
 * @param hostname the machine it runs on
 * @param port where it listens
 * @param attributes its labels
 * @param resources the amount that it offers of each resource
 * @param state its registration state
 * @param since when it became {@code UNREACHABLE} or {@code GONE}; absent while it is registered
 * @param deactivated whether it is offered no new work; kept while it is unreachable
 * @param drain its drain, if any; kept while it is unreachable
 */
public record Agent(
    String id,
    String hostname,
    int port,
    Map<String, String> attributes,
    Map<String, Double> resources,
    AgentState state,
    Optional<Instant> since,
    boolean deactivated,
    Optional<Drain> drain) {
  /** Agents, under their ids. */
  public static final RecordType<Agent> TYPE =
      RecordType.compactJson("agent", Agent.class, Agent::id);

  /**
   * @throws IllegalArgumentException if a component is missing or out of its range
   */
  public Agent {
    if (id == null || state == null) {
      throw new IllegalArgumentException("an agent must have an id and a state");
    }
    AgentInfo info = new AgentInfo(hostname, port, attributes, resources);
    attributes = info.attributes();
    resources = info.resources();
    since = since == null ? Optional.empty() : since;
    if (since.isPresent() == (state == AgentState.REGISTERED)) {
      throw new IllegalArgumentException(
          "an agent must have a 'since' time if and only if it is unreachable or gone;"
              + " got "
              + state
              + " since "
              + since.map(Instant::toString).orElse("nothing"));
    }
    drain = drain == null ? Optional.empty() : drain;
    if (drain.isPresent() && !deactivated) {
      throw new IllegalArgumentException("an agent with a drain must be deactivated");
    }
  }

  /** A newly admitted agent. */
  public static Agent registered(String id, AgentInfo info) {
    return new Agent(
        id,
        info.hostname(),
        info.port(),
        info.attributes(),
        info.resources(),
        AgentState.REGISTERED,
        Optional.empty(),
        false,
        Optional.empty());
  }

  /** The information that the agent last reported. */
  public AgentInfo info() {
    return new AgentInfo(hostname, port, attributes, resources);
  }

  /** A copy with newly reported information. */
  public Agent with(AgentInfo info) {
    return new Agent(
        id,
        info.hostname(),
        info.port(),
        info.attributes(),
        info.resources(),
        state,
        since,
        deactivated,
        drain);
  }

  /** A copy that is registered again. */
  public Agent reachable() {
    return in(AgentState.REGISTERED, Optional.empty());
  }

  /** A copy that is unreachable since the given time. */
  public Agent unreachable(Instant from) {
    return in(AgentState.UNREACHABLE, Optional.of(from));
  }

  /** A copy that is permanently gone since the given time, with any drain cleared. */
  public Agent gone(Instant from) {
    return active().in(AgentState.GONE, Optional.of(from));
  }

  /** A deactivated copy with the given drain. */
  public Agent draining(Drain how) {
    return withDeactivated(true, Optional.of(how));
  }

  /** A deactivated copy, which is offered no new work. */
  public Agent inactive() {
    return withDeactivated(true, drain);
  }

  /** A reactivated copy without a drain. */
  public Agent active() {
    return withDeactivated(false, Optional.empty());
  }

  private Agent in(AgentState next, Optional<Instant> from) {
    return new Agent(id, hostname, port, attributes, resources, next, from, deactivated, drain);
  }

  private Agent withDeactivated(boolean isDeactivated, Optional<Drain> how) {
    return new Agent(id, hostname, port, attributes, resources, state, since, isDeactivated, how);
  }
}
