package io.registrar.log.registry;

import static io.registrar.internal.base.option.OptionNames.spell;
import static java.util.stream.Collectors.joining;

import io.registrar.internal.base.disk.Presence;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/**
 * Checks {@code --log_quorum}. The log derives the quorum from its voters, so a stale value, left
 * in a unit file after the log grew, must not prevent startup.
 */
final class QuorumFlag {
  private QuorumFlag() {}

  /**
   * Refuses to create a single-member log if the flag implies several masters: each would create
   * and lead its own log.
   *
   * @throws IllegalArgumentException in that case
   */
  static void requirePeers(StorageSettings settings, LogOptions options) throws IOException {
    Optional<Integer> several = settings.find(LogFlags.QUORUM).filter(given -> given > 1);
    if (several.isPresent()
        && options.members().size() < 2
        && !Presence.exists(options.memory())
        && !Presence.exists(options.directory())) {
      throw new IllegalArgumentException(
          spell(
              settings.spelling(),
              "{log_quorum}={} does not fit a new log of one member, whose quorum is 1;"
                  + " list all members with {log_members}, or omit {log_quorum} and grow the log"
                  + " with 'registrar member add'",
              several.get()));
    }
  }

  /** A warning if the flag differs from the smallest majority of the voters. */
  static Optional<String> warning(StorageSettings settings, Collection<MemberId> voters) {
    int majority = voters.size() / 2 + 1;
    return settings
        .find(LogFlags.QUORUM)
        .filter(given -> given != majority)
        .map(
            given ->
                settings.spelling().of("log_quorum")
                    + "="
                    + given
                    + " is ignored: the log has the members "
                    + voters.stream().map(id -> String.valueOf(id.value())).collect(joining(", "))
                    + ", and "
                    + majority
                    + " of them must agree. Omit the option; use 'registrar member add' to grow"
                    + " the log");
  }
}
