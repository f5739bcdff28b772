package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The types into which Jackson reads a stored number or time that does not fit, without a word. A
 * value that the type itself has written is judged from its token alone, so that reads stay cheap.
 */
enum Narrowing {
  WHOLE,
  BYTE,
  FLOAT,
  DOUBLE,
  DAY,
  INSTANT,
  MILLISECONDS;

  private static final Map<Class<?>, Narrowing> BY_TYPE = new HashMap<>();

  static {
    WHOLE.covers(short.class, Short.class, short[].class, BigInteger.class);
    WHOLE.covers(int.class, Integer.class, int[].class, OptionalInt.class);
    WHOLE.covers(long.class, Long.class, long[].class, OptionalLong.class);
    BYTE.covers(byte.class, Byte.class);
    FLOAT.covers(float.class, Float.class, float[].class);
    DOUBLE.covers(double.class, Double.class, double[].class, OptionalDouble.class);
    DAY.covers(LocalDate.class);
    INSTANT.covers(Instant.class);
    MILLISECONDS.covers(Date.class);
  }

  private void covers(Class<?>... types) {
    Stream.of(types).forEach(type -> BY_TYPE.put(type, this));
  }

  static @Nullable Narrowing to(Class<?> type) {
    return BY_TYPE.get(type);
  }

  boolean isOfTime() {
    return this == DAY || this == INSTANT || this == MILLISECONDS;
  }

  /** Whether the type cannot hold the parser's present token. */
  boolean loses(JsonParser json) throws IOException {
    JsonToken token = json.currentToken();
    boolean fraction = token == JsonToken.VALUE_NUMBER_FLOAT;
    boolean whole = token == JsonToken.VALUE_NUMBER_INT;
    boolean text = token == JsonToken.VALUE_STRING;
    try {
      return switch (this) {
        case WHOLE -> fraction && stored(json).stripTrailingZeros().scale() > 0;
        case BYTE -> // Jackson takes 128 to 255 as negative
            WHOLE.loses(json) || ((whole || fraction) && json.getDoubleValue() > Byte.MAX_VALUE);
        case FLOAT ->
            (whole || fraction)
                && exceeds(json, whole ? 7 : 9, 1)
                && !isFloat(stored(json), fraction);
        case DOUBLE ->
            (whole || fraction)
                && exceeds(json, whole ? 15 : 17, 2)
                && !isDouble(stored(json), fraction);
        case DAY -> text && json.getTextLength() > 10 && json.getText().charAt(10) == 'T';
        case INSTANT -> text && hasOffset(json.getText());
        case MILLISECONDS -> text && hasMicroseconds(json.getText());
      };
    } catch (NumberFormatException | ArithmeticException e) {
      return true; // its exponent is beyond even a BigDecimal
    }
  }

  private static BigDecimal stored(JsonParser json) throws IOException {
    return new BigDecimal(json.getText());
  }

  /** Whether the number has more significant digits than these, or a longer exponent. */
  private static boolean exceeds(JsonParser json, int digits, int exponentDigits)
      throws IOException {
    char[] text = json.getTextCharacters();
    int start = json.getTextOffset();
    int end = start + json.getTextLength();
    int significant = 0;
    for (int i = start; i < end; i++) {
      char c = text[i];
      if (c == 'E' || c == 'e') {
        int sign = text[i + 1] == '-' || text[i + 1] == '+' ? 1 : 0;
        return significant > digits || end - i - 1 - sign > exponentDigits;
      }
      if (c > '0' || (c == '0' && significant > 0)) {
        significant++;
      }
    }
    return significant > digits || end - start > 30; // so many zeros act as an exponent
  }

  /**
   * Java 17 and 19 print other digits for large and tiny numbers, so any that either could print
   * do.
   */
  private static boolean isFloat(BigDecimal stored, boolean fraction) {
    float read = stored.floatValue();
    boolean printable = fraction && read != 0 && stored.precision() <= 9;
    return Float.isFinite(read) && (printable || isEither(stored, read, Float.toString(read)));
  }

  /** As {@link #isFloat}. Java 17 prints an eighteenth digit for some large numbers. */
  private static boolean isDouble(BigDecimal stored, boolean fraction) {
    double read = stored.doubleValue();
    int digits = Math.abs(read) >= 1e16 ? 18 : 17;
    boolean printable = fraction && read != 0 && stored.precision() <= digits;
    return Double.isFinite(read) && (printable || isEither(stored, read, Double.toString(read)));
  }

  private static boolean isEither(BigDecimal stored, double exact, String printed) {
    return stored.compareTo(new BigDecimal(printed)) == 0
        || stored.compareTo(new BigDecimal(exact)) == 0;
  }

  private static boolean hasOffset(String time) {
    int sign = time.length() - "+01:00".length();
    return sign > 10
        && (time.charAt(sign) == '+' || time.charAt(sign) == '-')
        && !time.endsWith("00:00");
  }

  private static boolean hasMicroseconds(String time) {
    int fourth = "2000-01-01T00:00:00.000".length();
    return time.length() > fourth
        && time.charAt(fourth - 4) == '.'
        && time.substring(fourth - 3, fourth + 1).chars().allMatch(Character::isDigit);
  }
}
