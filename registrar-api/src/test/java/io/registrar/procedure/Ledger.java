package io.registrar.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryHead;
import io.registrar.RegistryImport;
import io.registrar.RegistryLoss;
import io.registrar.RegistryOrigin;
import io.registrar.RegistryState;
import io.registrar.spi.StorageException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What really happened, kept apart from the code under test. A line is a registry with all that it
 * became by moves; a restore begins a new one.
 */
final class Ledger {
  /** After so many, the header no longer shows that a rolled-back registry was continued. */
  private static final int TAKEOVERS_KEPT = 4;

  private final Map<String, String> lineOf = new HashMap<>();
  private final Map<String, Long> highestVersion = new HashMap<>();
  private final Map<String, Set<String>> acknowledged = new HashMap<>();
  private final List<RegistryLoss> accepted = new ArrayList<>();

  /** For each line that was continued from an old dump, the epochs that have committed since. */
  private final Map<String, Set<String>> leadersSinceFork = new HashMap<>();

  private final Set<String> rolledBack = new HashSet<>();

  /** Lines in which a rollback has erased part of a move: the operator declared its end lost. */
  private final Set<String> split = new HashSet<>();

  long committed(Place place, long version) throws StorageException {
    RegistryHead head = place.head().orElseThrow();
    String id = head.registry();
    lineOf.putIfAbsent(
        id,
        head.origin()
            .filter(from -> from.role() == RegistryOrigin.Role.MOVED)
            .map(from -> lineOf.get(from.registry()))
            .orElse(id));
    if (version <= highestVersion.getOrDefault(id, 0L)) {
      leadersSinceFork.putIfAbsent(line(id), new HashSet<>());
    }
    if (leadersSinceFork.containsKey(line(id))) {
      leadersSinceFork.get(line(id)).add(id + place.dump().epoch());
    }
    highestVersion.merge(id, version, Math::max);
    return version;
  }

  String line(String registry) {
    return lineOf.get(registry);
  }

  void acknowledged(String registry, String agent) {
    acknowledged.computeIfAbsent(line(registry), any -> new HashSet<>()).add(agent);
  }

  void accepted(RegistryLoss loss) {
    accepted.add(loss);
  }

  void rolledBack(RegistryHead to, Optional<RegistryHead> from) {
    rolledBack.add(line(to.registry()));
    boolean sameStage =
        from.filter(now -> now.state() == to.state() && now.origin().equals(to.origin()))
            .filter(now -> now.note().equals(to.note()) && now.registry().equals(to.registry()))
            .isPresent();
    if (!sameStage) {
      split.add(line(to.registry()));
    }
  }

  boolean isRolledBack(String registry) {
    return rolledBack.contains(line(registry));
  }

  /** Whether a master whose witness records this may lead without all that it has seen. */
  boolean excuses(RegistryLoss witnessed) {
    return leadersSinceFork.getOrDefault(line(witnessed.registry()), Set.of()).size()
            > TAKEOVERS_KEPT
        || accepted.stream()
            .filter(loss -> loss.registry().equals(witnessed.registry()))
            .anyMatch(loss -> witnessed.version() <= loss.version() + RegistryImport.AHEAD + 1);
  }

  /** Each line has one place at most that takes commits, and that has all that was acknowledged. */
  void check(List<Place> places) throws StorageException {
    Map<String, Place> active = new HashMap<>();
    for (Place place : places) {
      if (place.is(RegistryState.ACTIVE)) {
        String line = line(place.head().orElseThrow().registry());
        Place other = active.put(line, place);
        if (other != null && !split.contains(line)) {
          throw new AssertionError("one registry is active in " + other + " and in " + place);
        }
        if (acknowledged.containsKey(line) && !rolledBack.contains(line)) {
          assertThat(place.dump().agents())
              .as("the agents in %s", place)
              .containsAll(acknowledged.get(line));
        }
      }
    }
  }
}
