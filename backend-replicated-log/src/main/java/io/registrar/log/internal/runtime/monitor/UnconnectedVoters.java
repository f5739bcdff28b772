package io.registrar.log.internal.runtime.monitor;

import io.registrar.log.internal.transport.socket.TlsMismatchException;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of the voters to which this one has long had no connection. Two followers that both reach
 * the leader look healthy without one, and need it only when the leader is lost. One thread checks,
 * and any may read.
 */
final class UnconnectedVoters {
  private static final Logger LOG = LoggerFactory.getLogger(UnconnectedVoters.class);

  /** Longer than a usual restart. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final MemberId self;
  private final Function<MemberId, String> describe;
  private final UnaryOperator<String> spelling;
  private final Map<MemberId, Long> missingSince = new HashMap<>();
  private volatile Map<MemberId, String> warnings = Map.of();

  UnconnectedVoters(
      MemberId self, Function<MemberId, String> describe, UnaryOperator<String> spelling) {
    this.self = self;
    this.describe = describe;
    this.spelling = spelling;
  }

  /**
   * Takes the voters that have no connection now. The time counts from the first check that missed
   * one, and not from the last that saw it, so that a pause of this process accuses nobody.
   */
  void check(Set<MemberId> missing, long now) {
    missingSince.keySet().retainAll(missing);
    Map<MemberId, String> found = new TreeMap<>();
    for (MemberId voter : missing) {
      if (now - missingSince.computeIfAbsent(voter, id -> now) >= PATIENCE.toNanos()) {
        String warning = warning(voter);
        found.put(voter, warning);
        if (!warnings.containsKey(voter)) {
          LOG.warn(warning);
        }
      }
    }
    for (MemberId voter : warnings.keySet()) {
      if (!found.containsKey(voter)) {
        LOG.info("member {} no longer misses member {}", self.value(), voter.value());
      }
    }
    warnings = found;
  }

  /** One for each such voter. */
  List<String> warnings() {
    return List.copyOf(warnings.values());
  }

  private String warning(MemberId voter) {
    String missing = describe.apply(voter);
    return "member "
        + self.value()
        + " has had no connection in either direction for "
        + PATIENCE.toSeconds()
        + " s or more with "
        + missing
        + ", so neither can elect the other: "
        + (TlsMismatchException.isNamedIn(missing)
            ? TlsMismatchException.remedy(spelling)
            : guesses());
  }

  private String guesses() {
    return "start that member if it is down, or else check the firewalls between the two, and where"
        + " each listens ("
        + spelling.apply("log_listen")
        + ")";
  }
}
