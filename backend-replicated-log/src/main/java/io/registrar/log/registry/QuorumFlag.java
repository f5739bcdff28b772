package io.registrar.log.registry;

import static java.util.stream.Collectors.joining;

import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.StorageSettings;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Optional;

/**
 * What becomes of {@code --log_quorum}. The log itself knows who votes, and so how many must agree:
 * a number that was right before it grew, and is still in a unit file, is no reason not to start.
 */
final class QuorumFlag {
  private QuorumFlag() {}

  /**
   * Refuses to begin a log alone where the flag speaks of several masters: each of them would begin
   * one of its own, and lead it.
   *
   * @throws IllegalArgumentException if that is so
   */
  static void requirePeers(StorageSettings settings, LogOptions options) {
    Optional<Integer> several = settings.find(LogFlags.QUORUM).filter(given -> given > 1);
    boolean begins = !Files.exists(options.memory()) && !Files.exists(options.directory());
    if (several.isPresent() && begins && options.members().size() < 2) {
      throw new IllegalArgumentException(
          "--log_quorum="
              + several.get()
              + " does not fit a new log of one member, of which 1 must agree; name all of them with"
              + " --log_members, or leave --log_quorum out and let it grow with 'registrar member"
              + " add'");
    }
  }

  /** What is to be said of it, if it is not just more than half of those who vote. */
  static Optional<String> warning(StorageSettings settings, Collection<MemberId> voters) {
    int majority = voters.size() / 2 + 1;
    return settings
        .find(LogFlags.QUORUM)
        .filter(given -> given != majority)
        .map(
            given ->
                "--log_quorum="
                    + given
                    + " counts for nothing: the log has the members "
                    + voters.stream().map(id -> String.valueOf(id.value())).collect(joining(", "))
                    + ", and "
                    + majority
                    + " of them must agree. Leave the flag out; 'registrar member add' lets the log"
                    + " grow");
  }
}
