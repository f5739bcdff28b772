package io.registrar.record;

import java.util.Map;

/**
 * [For embedders] All resources that one role has reserved on one agent.
 *
 * @param agent the id of the agent
 * @param role the reserving role
 * @param resources the amount of each resource, more than 0
 * @param labels its labels
 */
public record Reservation(
    String agent, String role, Map<String, Double> resources, Map<String, String> labels) {
  /** Reservations, keyed by agent and role so that an agent's reservations are adjacent. */
  public static final RecordType<Reservation> TYPE =
      RecordType.json("reservation", Reservation.class, Reservation::id);

  /**
   * @throws IllegalArgumentException if a component is missing or out of its range
   */
  public Reservation {
    if (agent == null) {
      throw new IllegalArgumentException("a reservation must name an agent");
    }
    Roles.require(role);
    resources = resources == null ? Map.of() : Map.copyOf(resources);
    if (resources.isEmpty()) {
      throw new IllegalArgumentException("a reservation must have at least one resource");
    }
    resources.forEach(
        (resource, amount) -> {
          if (!Double.isFinite(amount) || amount <= 0) {
            throw new IllegalArgumentException(
                "a reserved amount must be a number of more than 0; got "
                    + amount
                    + " "
                    + resource);
          }
        });
    labels = labels == null ? Map.of() : Map.copyOf(labels);
  }

  /** The id of this record. */
  public String id() {
    return idOf(agent, role);
  }

  /**
   * The id of a role's reservation on an agent: both joined by a space. Roles contain no spaces, so
   * ids are unambiguous.
   */
  public static String idOf(String agent, String role) {
    return agent + " " + role;
  }
}
