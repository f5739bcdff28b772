package io.registrar.record.internal.json;

import java.net.URI;
import java.net.URL;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Date;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the JDK's own values, without running any code of an embedder's. */
final class Scalars {
  private Scalars() {}

  /** A text that is the same for two scalars if they store the same; null for anything else. */
  @SuppressWarnings("JavaUtilDate")
  static @Nullable String text(Object value) {
    Class<?> type = value.getClass();
    if (value instanceof Enum<?> constant) {
      return constant.name();
    } else if (!TransparentTypes.isOfJdk(type) || value instanceof Object[]) {
      return null;
    } else if (type.isArray()) {
      return Integer.toString(Arrays.deepHashCode(new Object[] {value}));
    } else if (value instanceof ZonedDateTime time) {
      return time.toInstant().toString(); // a zone's name is not stored
    } else if (value instanceof Date date) {
      return Long.toString(date.getTime());
    }
    boolean scalar =
        value instanceof CharSequence
            || value instanceof Number
            || value instanceof Boolean
            || value instanceof Character
            || value instanceof UUID
            || value instanceof URI
            || value instanceof URL
            || (value instanceof Comparable && type.getPackageName().equals("java.time"));
    return scalar ? value.toString() : null;
  }

  static boolean isEmpty(@Nullable Object value) {
    return value == null
        || (value instanceof Optional<?> some && some.isEmpty())
        || (TransparentTypes.isOfJdk(value.getClass()) && Differences.isEmpty(value));
  }
}
