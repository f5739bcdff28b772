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
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What really happened, kept apart from the code under test. A line is a registry with all that it
 * became by moves; a restore begins a new one.
 */
final class Ledger {
  /** After so many, the header no longer shows that a rolled-back registry was continued. */
  private static final int TAKEOVERS_KEPT = 4;

  private final Map<String, String> lineOf = new HashMap<>();
  private final Map<String, Set<String>> acknowledged = new HashMap<>();
  private final List<RegistryLoss> accepted = new ArrayList<>();

  /** Every epoch of any registry in which something was committed. */
  private final Set<String> terms = new HashSet<>();

  /** For each registry and version, how many terms there were before it was first written. */
  private final Map<String, NavigableMap<Long, Integer>> termsBefore = new HashMap<>();

  /** For each line that was continued from an old dump, how many terms both histories share. */
  private final Map<String, Integer> forkedAfter = new HashMap<>();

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
    NavigableMap<Long, Integer> written = termsBefore.computeIfAbsent(id, any -> new TreeMap<>());
    Optional.ofNullable(written.ceilingEntry(version))
        .ifPresent(earlier -> forkedAfter.merge(line(id), earlier.getValue(), Math::min));
    written.putIfAbsent(version, terms.size());
    terms.add(id + ":" + place.dump().epoch());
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
    return terms.size() - forkedAfter.getOrDefault(line(witnessed.registry()), terms.size())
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
