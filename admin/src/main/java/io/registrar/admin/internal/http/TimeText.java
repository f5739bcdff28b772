package io.registrar.admin.internal.http;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/** Reads a time in the spellings of ISO 8601 and RFC 3339 that {@code date} prints. */
final class TimeText {
  private static final DateTimeFormatter SPELLINGS =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .appendOptional(DateTimeFormatter.ISO_INSTANT) // it alone knows 24:00 and leap seconds
          .appendPattern("[uuuu-MM-dd['T'][ ]HH[:mm[:ss")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .appendPattern("]][ ][XXXXX][XXXX][X][")
          .appendOffset("+HH", "UTC")
          .optionalEnd()
          .parseDefaulting(ChronoField.MINUTE_OF_HOUR, 0)
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private TimeText() {}

  /** An {@link Instant}, or a {@link LocalDateTime} if the text has no offset. */
  static TemporalAccessor parse(String text) {
    return SPELLINGS.parseBest(text.strip().replace(',', '.'), Instant::from, LocalDateTime::from);
  }
}
