package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.record.GeneratedClasses.Shape;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;
import java.util.regex.Pattern;

/** The JDK's value classes that people store. */
@SuppressWarnings("JavaUtilDate")
final class JdkValues {
  private record Kind(Class<?> type, List<Object> whole, List<Object> mayBeRefused) {}

  private static final Instant AT = Instant.parse("2030-03-31T01:30:00.123456789Z");
  private static final List<Kind> KINDS =
      List.of(
          whole(String.class, "", "a,\"b\"", "\u4f60\uff0c\ud83d\ude00"),
          whole(Long.class, 6L, Long.MIN_VALUE),
          whole(Double.class, -0.0, 0.1, 12345678.0, Double.NaN),
          whole(Float.class, 0.1f, Float.MAX_VALUE),
          whole(Character.class, 'c', '"'),
          whole(BigDecimal.class, BigDecimal.TEN, new BigDecimal("1.50"), new BigDecimal("1E+3")),
          whole(BigInteger.class, BigInteger.ONE, BigInteger.TWO.pow(80)),
          whole(byte[].class, new byte[] {}, new byte[] {-1, 2}),
          whole(UUID.class, new UUID(1, 2), new UUID(-1, 0)),
          whole(DayOfWeek.class, DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
          whole(Instant.class, AT, Instant.EPOCH),
          whole(Duration.class, Duration.ofNanos(-1), Duration.ofDays(9)),
          whole(Period.class, Period.of(1, 14, -3), Period.ZERO),
          whole(LocalDate.class, LocalDate.EPOCH, LocalDate.of(2030, 3, 31)),
          whole(LocalTime.class, LocalTime.NOON, LocalTime.MAX),
          whole(LocalDateTime.class, LocalDateTime.parse("2030-03-31T02:30")),
          whole(YearMonth.class, YearMonth.of(2030, 2)),
          whole(
              OffsetDateTime.class,
              AT.atOffset(ZoneOffset.ofHours(-7)),
              AT.atOffset(ZoneOffset.UTC)),
          whole(ZoneId.class, ZoneId.of("Asia/Kolkata"), ZoneOffset.ofHours(2)),
          whole(
              ZonedDateTime.class,
              AT.atZone(ZoneId.of("Europe/Berlin")),
              ZonedDateTime.parse("2030-10-27T02:30+01:00[Europe/Berlin]"),
              AT.atZone(ZoneId.of("UTC")),
              AT.atZone(ZoneOffset.ofHours(2))),
          whole(TimeZone.class, TimeZone.getTimeZone("Asia/Tokyo")),
          whole(Currency.class, Currency.getInstance("CHF")),
          whole(Charset.class, UTF_8),
          whole(URI.class, URI.create("HTTP://Host/a%2fb?c"), URI.create("../up")),
          whole(File.class, new File("data/in"), new File("/var/data")),
          whole(Path.class, Path.of("data", "in put"), Path.of("/var/da ta")),
          new Kind(
              Locale.class,
              List.of(Locale.CANADA_FRENCH),
              List.of(Locale.forLanguageTag("zh-Hant-TW-u-nu-hanidec"))),
          new Kind(Date.class, List.of(Date.from(AT)), List.of(new Timestamp(5))),
          new Kind(Timestamp.class, List.of(new Timestamp(1234)), List.of(Timestamp.from(AT))),
          new Kind(
              Calendar.class,
              List.of(),
              List.of(GregorianCalendar.from(AT.atZone(ZoneId.of("Asia/Tokyo"))))),
          new Kind(
              Pattern.class,
              List.of(Pattern.compile("(?i)a+")),
              List.of(Pattern.compile("a+", Pattern.CASE_INSENSITIVE))));

  private JdkValues() {}

  private static Kind whole(Class<?> type, Object... values) {
    return new Kind(type, List.of(values), List.of());
  }

  static Shape draw(GeneratedClasses draws) {
    Kind kind = draws.pick(KINDS);
    return new Shape(
        kind.type.getCanonicalName(),
        () -> {
          boolean risks = kind.whole.isEmpty() || (!kind.mayBeRefused.isEmpty() && draws.risks());
          draws.lossy |= risks;
          return draws.pick(risks ? kind.mayBeRefused : kind.whole);
        });
  }
}
