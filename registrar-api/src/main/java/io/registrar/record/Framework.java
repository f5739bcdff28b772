package io.registrar.record;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * [For embedders] A framework that runs its tasks on the cluster.
 *
 * @param id its id, never reused
 * @param name its display name, 1 to 255 characters
 * @param user the owner of its tasks; may be empty
 * @param roles the roles that it takes resources in
 * @param capabilities what it can do, by name
 * @param failoverTimeout how long its tasks keep running without it, 0 or more; absent means not at
 *     all
 * @param labels its labels
 */
public record Framework(
    String id,
    String name,
    String user,
    List<String> roles,
    List<String> capabilities,
    Optional<Duration> failoverTimeout,
    Map<String, String> labels) {
  /** Frameworks, under their ids. */
  public static final RecordType<Framework> TYPE =
      RecordType.json("framework", Framework.class, Framework::id);

  /**
   * @throws IllegalArgumentException if a component is missing or out of its range
   */
  public Framework {
    if (id == null) {
      throw new IllegalArgumentException("a framework must have an id");
    }
    if (name == null || name.isEmpty() || name.length() > 255) {
      throw new IllegalArgumentException("a framework's name must be 1 to 255 characters");
    }
    user = user == null ? "" : user;
    roles = roles == null ? List.of() : List.copyOf(roles);
    roles.forEach(Roles::require);
    capabilities = capabilities == null ? List.of() : List.copyOf(capabilities);
    failoverTimeout = failoverTimeout == null ? Optional.empty() : failoverTimeout;
    if (failoverTimeout.isPresent() && failoverTimeout.get().isNegative()) {
      throw new IllegalArgumentException(
          "a failover timeout must be 0 or more; got " + failoverTimeout.get());
    }
    labels = labels == null ? Map.of() : Map.copyOf(labels);
  }
}
