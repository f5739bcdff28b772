package io.registrar.internal.records.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Immutable values that are one JSON string, number or boolean, and come back as they are. */
enum ScalarBinding implements JsonBinding {
  STRING(String.class, String.class),
  BOOLEAN(Boolean.class, boolean.class),
  INT(Integer.class, int.class),
  LONG(Long.class, long.class),
  DOUBLE(Double.class, double.class),
  DECIMAL(BigDecimal.class, BigDecimal.class),
  INSTANT(Instant.class, Instant.class);

  private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);

  private final Class<?> boxed;
  private final Class<?> primitive;

  ScalarBinding(Class<?> boxed, Class<?> primitive) {
    this.boxed = boxed;
    this.primitive = primitive;
  }

  /** Null unless it is one of the JDK's classes that have a binding. */
  static @Nullable JsonBinding of(Class<?> type) {
    for (ScalarBinding scalar : values()) {
      if (type == scalar.boxed || type == scalar.primitive) {
        return scalar;
      }
    }
    if (type == Duration.class) {
      return new TextBinding(type, Duration::parse);
    } else if (type == LocalDate.class) {
      return new TextBinding(type, ScalarBinding::day);
    }
    return type == UUID.class ? new TextBinding(type, UUID::fromString) : null;
  }

  private static LocalDate day(String text) {
    if (text.length() != "2000-01-01".length()) {
      throw new DateTimeException("a year of more than four digits");
    }
    return LocalDate.parse(text);
  }

  @Override
  public Object read(JsonInput in) throws UnusualJsonException {
    try {
      return switch (this) {
        case STRING -> in.readString();
        case BOOLEAN -> readBoolean(in);
        case INT -> Math.toIntExact(in.readLong());
        case LONG -> in.readLong();
        case DOUBLE -> in.readDouble();
        case DECIMAL -> in.readDecimal();
        case INSTANT -> in.readInstant();
      };
    } catch (ArithmeticException | DateTimeException | IllegalArgumentException e) {
      throw new UnusualJsonException();
    }
  }

  @Override
  public Object write(@Nullable Object value, JsonOutput out) throws UnusualJsonException {
    if (value == null || value.getClass() != boxed) {
      throw new UnusualJsonException();
    }
    switch (this) {
      case STRING -> out.writeString((String) value);
      case BOOLEAN -> out.write((Boolean) value ? TRUE : FALSE);
      case INT -> out.writeLong((Integer) value);
      case LONG -> out.writeLong((Long) value);
      case DOUBLE -> out.writeDouble((Double) value);
      case DECIMAL -> out.writeDecimal((BigDecimal) value);
      case INSTANT -> out.writeInstant((Instant) value);
    }
    return value;
  }

  private static boolean readBoolean(JsonInput in) throws UnusualJsonException {
    boolean value = in.accept(TRUE);
    if (!value && !in.accept(FALSE)) {
      throw new UnusualJsonException();
    }
    return value;
  }
}
