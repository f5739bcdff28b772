package io.registrar.admin.internal.http;

import java.time.Instant;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a time in the spellings of ISO 8601 and RFC 3339 that {@code date} prints. */
final class TimeText {
  private static final String LOCAL =
      "(?i)(?<day>\\d{4}-\\d\\d-\\d\\d)[T ](?<hour>\\d\\d)"
          + "(?:(?<minute>:\\d\\d)(?<second>:\\d\\d(?:[.,]\\d+)?)?)?";
  private static final Pattern WITHOUT_OFFSET = Pattern.compile(LOCAL);
  private static final Pattern WITH_OFFSET =
      Pattern.compile(LOCAL + " ?(?:Z|UTC|(?<hours>[+-]\\d\\d)(?::?(?<minutes>\\d\\d))?)");

  private TimeText() {}

  static boolean lacksOffset(String text) {
    return WITHOUT_OFFSET.matcher(text.strip()).matches();
  }

  /** Only respells the text, so that {@link Instant#parse} alone decides which times exist. */
  static Instant parse(String text) {
    Matcher time = WITH_OFFSET.matcher(text.strip());
    if (!time.matches()) {
      return Instant.parse(text);
    }
    return Instant.parse(
        time.group("day")
            + "T"
            + time.group("hour")
            + Objects.requireNonNullElse(time.group("minute"), ":00")
            + Objects.requireNonNullElse(time.group("second"), ":00").replace(',', '.')
            + Objects.requireNonNullElse(time.group("hours"), "+00")
            + ":"
            + Objects.requireNonNullElse(time.group("minutes"), "00"));
  }
}
