package io.registrar.internal.registrar.request;

import io.registrar.internal.base.value.Sha256;
import io.registrar.spi.MalformedTextException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The hash of an object's content. A stored format: receipts outlive the release that made them. It
 * does without Jackson, whose output depends on its version and on annotations that hide data.
 *
 * <p>Each value is the SHA-256 of a letter for its sort, followed by its text in UTF-16BE, its
 * bytes, or the hashes of its parts. Where order means nothing, those hashes are sorted.
 */
public final class RequestFingerprint {
  /** As deep as Jackson lets a client's JSON be. */
  private static final int DEEPEST = 1000;

  private static final Set<Class<?>> DECIMALS =
      Set.of(
          Byte.class, Short.class, Integer.class, Long.class, BigInteger.class, BigDecimal.class);

  /** Their {@code toString} is specified, and so the same in every release of Java. */
  private static final Set<Class<?>> TEXTS =
      Set.of(
          String.class,
          Character.class,
          UUID.class,
          URI.class,
          Currency.class,
          Locale.class,
          Instant.class,
          Duration.class,
          Period.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          OffsetTime.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          Year.class,
          YearMonth.class,
          MonthDay.class);

  private static final RequestFields FIELDS = new RequestFields();
  private static final CollectionFields OWN_FIELDS = new CollectionFields();

  private RequestFingerprint() {}

  /** See {@code RequestKey.fingerprintOf}. */
  public static String of(@Nullable Object request) {
    return HexFormat.of().formatHex(hash(request, 0));
  }

  private static byte[] hash(@Nullable Object wrapped, int depth) {
    if (depth > DEEPEST) {
      throw new MalformedTextException(
          "the request is nested more than " + DEEPEST + " deep, or contains itself");
    }
    Object value = unwrap(wrapped);
    if (value == null) {
      return ofText('z', "");
    }
    byte[] scalar = ofScalar(value);
    if (scalar != null) {
      return scalar;
    }
    // These are loops, because a stream would take ten stack frames for each level.
    List<byte[]> parts = new ArrayList<>();
    if (value instanceof Map<?, ?> map) {
      OWN_FIELDS.requireNoContent(map);
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        parts.add(pair(hash(entry.getKey(), depth + 1), hash(entry.getValue(), depth + 1)));
      }
      return unordered('m', parts);
    }
    if (value instanceof List || value instanceof Deque || value instanceof Set) {
      OWN_FIELDS.requireNoContent(value);
      for (Object element : (Collection<?>) value) {
        parts.add(hash(element, depth + 1));
      }
      return value instanceof Set ? unordered('s', parts) : ordered('l', parts);
    }
    if (value.getClass().isArray()) {
      for (int i = 0; i < Array.getLength(value); i++) {
        parts.add(hash(Array.get(value, i), depth + 1));
      }
      return ordered('l', parts);
    }
    for (RequestFields.Part field : FIELDS.of(value)) {
      Object held = unwrap(field.in(value));
      if (held != null) {
        parts.add(pair(ofText('t', field.name()), hash(held, depth + 1)));
      }
    }
    // The name tells Start("a") from Stop("a").
    return ordered(
        'o', List.of(ofText('t', value.getClass().getSimpleName()), unordered('m', parts)));
  }

  private static @Nullable Object unwrap(@Nullable Object value) {
    if (value instanceof Optional<?> optional) {
      return unwrap(optional.orElse(null));
    } else if (value instanceof OptionalInt optional) {
      return optional.isPresent() ? optional.getAsInt() : null;
    } else if (value instanceof OptionalLong optional) {
      return optional.isPresent() ? optional.getAsLong() : null;
    } else if (value instanceof OptionalDouble optional) {
      return optional.isPresent() ? optional.getAsDouble() : null;
    }
    return value;
  }

  /** Null for a value that has parts. */
  private static byte @Nullable [] ofScalar(Object value) {
    if (TEXTS.contains(value.getClass()) || value instanceof ZoneId) {
      return ofText('t', value.toString());
    } else if (value instanceof Enum<?> constant) {
      return ofText('t', constant.name());
    } else if (value instanceof Date date && date.getClass() == Date.class) {
      return ofText('t', date.toInstant().toString()); // its own text has the machine's zone
    } else if (value instanceof Boolean) {
      return ofText('b', value.toString());
    } else if (value instanceof byte[] bytes) {
      return ordered('y', List.of(bytes));
    } else if (DECIMALS.contains(value.getClass())) {
      return ofNumber(
          value instanceof BigDecimal decimal ? decimal : new BigDecimal(value.toString()));
    } else if (value instanceof Double || value instanceof Float) {
      // Hash the exact value, because Java 19 changed the digits that Double.toString gives.
      double number = ((Number) value).doubleValue();
      return Double.isFinite(number)
          ? ofNumber(new BigDecimal(number))
          : ofText('n', Double.toString(number));
    }
    return null;
  }

  /** Avoids {@code stripTrailingZeros}, which overflows on an exponent that a client can send. */
  private static byte[] ofNumber(BigDecimal number) {
    if (number.signum() == 0) {
      return ofText('n', "0");
    }
    String digits = number.unscaledValue().toString();
    int end = digits.length();
    while (digits.charAt(end - 1) == '0') {
      end--;
    }
    long exponent = (long) digits.length() - end - number.scale();
    return ofText('n', digits.substring(0, end) + "e" + exponent);
  }

  /** Hashes the UTF-16 units, because UTF-8 would make all broken surrogates equal. */
  private static byte[] ofText(char sort, String text) {
    ByteBuffer bytes = ByteBuffer.allocate(text.length() * Character.BYTES);
    bytes.asCharBuffer().put(text);
    return ordered(sort, List.of(bytes.array()));
  }

  private static byte[] pair(byte[] key, byte[] value) {
    return ordered('p', List.of(key, value));
  }

  private static byte[] unordered(char sort, List<byte[]> parts) {
    parts.sort(Arrays::compareUnsigned);
    return ordered(sort, parts);
  }

  private static byte[] ordered(char sort, List<byte[]> parts) {
    MessageDigest digest = Sha256.newDigest();
    digest.update((byte) sort);
    parts.forEach(digest::update);
    return digest.digest();
  }
}
