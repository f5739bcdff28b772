package io.registrar.internal.elector.crash;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one line that the port sends.
 *
 * @param master the leader's id, by which a standby knows that it has reached the record's writer
 * @param identity as {@link io.registrar.spi.Election#identify} gives it
 */
record PortGreeting(String master, String identity) {
  static final int MOST_BYTES = 1_024;
  private static final String BEGINNING = "registrar-leadership 1 ";
  private static final Pattern LINE = Pattern.compile(BEGINNING + "([!-~]{1,256}) ([!-~]{1,256})");

  /** Empty if another program, or another format, has sent the line. */
  static Optional<PortGreeting> parse(String line) {
    Matcher parts = LINE.matcher(line);
    return parts.matches()
        ? Optional.of(new PortGreeting(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  /** Whether a standby that parses this greeting would get the same values back. */
  boolean isWellFormed() {
    return parse(line()).equals(Optional.of(this));
  }

  byte[] bytes() {
    return (line() + "\n").getBytes(US_ASCII);
  }

  private String line() {
    return BEGINNING + master + " " + identity;
  }
}
