package io.registrar.campaign.check;

import java.time.Duration;
import java.util.Optional;

/**
 * A read that must show every write acknowledged before it began.
 *
 * @param began in microseconds since the campaign's start
 * @param took without the time for which the master's process stood still
 * @param state empty if it failed
 */
public record CurrentRead(String master, long began, Duration took, Optional<State> state) {
  public static final Duration LIMIT = Duration.ofSeconds(2);

  /** For a thread to get a processor. Far less than any timeout of a storage. */
  static final Duration MARGIN = Duration.ofSeconds(1);
}
