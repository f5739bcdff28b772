package io.registrar.server.fleet;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** A log line with its time and level in the same layout as the master's log. */
record TimedLine(Instant time, Level level, String text) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** The severity. */
  enum Level {
    INFO,
    ERROR
  }

  static TimedLine now(Level level, String text) {
    return new TimedLine(Instant.now(), level, text);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%s %-5s agent-fleet: %s", TIME.format(time), level, text);
  }
}
