package io.registrar.internal.records.json;

import static java.time.temporal.ChronoField.NANO_OF_SECOND;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a {@link ValueComparison} for the JDK's times and durations. */
final class Times {
  /** To which a codec of the user's may cut a time, the finest first. */
  static final List<ChronoUnit> CUTS =
      List.of(ChronoUnit.MICROS, ChronoUnit.MILLIS, ChronoUnit.SECONDS);

  /** A pattern may end with the minutes. A greater difference has another cause. */
  private static final Duration GREATEST_CUT = Duration.ofMinutes(1);

  private Times() {}

  /** For two unequal values of one class, which need not be times: what is lost, or null. */
  static @Nullable Loss difference(Object put, Object back, Shapes shapes) {
    Object one = plain(put);
    Object other = plain(back);
    if (one.equals(other)
        || (shapes.isOfOwnCodec() && CUTS.stream().anyMatch(it -> cut(one, it).equals(other)))) {
      return null;
    }
    if (!(one instanceof Temporal time && time.isSupported(NANO_OF_SECOND))) {
      return Loss.CONTENT;
    }
    Duration lost = Duration.between((Temporal) other, time);
    if (lost.isNegative() || lost.compareTo(GREATEST_CUT) >= 0) {
      return Loss.CONTENT;
    } else if (one instanceof ZonedDateTime zoned
        && other instanceof ZonedDateTime copy
        && !zoned.getZone().equals(copy.getZone())) {
      return copy.getZone().equals(zoned.getOffset()) ? Loss.REGION : Loss.ZONE;
    } else if (one instanceof OffsetDateTime offset
        && other instanceof OffsetDateTime copy
        && !offset.getOffset().equals(copy.getOffset())) {
      return Loss.ZONE;
    }
    return lost.isZero() ? Loss.CONTENT : Loss.FRACTION;
  }

  /** A hash that a time shares with its copy, if that is no less exact than the unit. */
  static int hash(Object value, ChronoUnit unit) {
    return cut(value instanceof ZonedDateTime time ? time.toInstant() : plain(value), unit)
        .hashCode();
  }

  /** A zone whose offset never changes, such as Etc/UTC, is only another name for that offset. */
  private static Object plain(Object value) {
    if (value instanceof ZonedDateTime time) {
      return time.withZoneSameInstant(time.getZone().normalized());
    }
    Class<?> type = value.getClass(); // the other subclasses of Date have no instant
    boolean instant = type == Date.class || type.getName().equals("java.sql.Timestamp");
    return instant ? ((Date) value).toInstant() : value;
  }

  private static Object cut(Object value, ChronoUnit unit) {
    if (value instanceof Temporal time && time.isSupported(NANO_OF_SECOND)) {
      long nanos = time.getLong(NANO_OF_SECOND);
      return time.with(NANO_OF_SECOND, nanos - nanos % unit.getDuration().toNanos());
    }
    return value instanceof Duration length ? length.truncatedTo(unit) : value;
  }
}
