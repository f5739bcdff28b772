package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.datatype.jsr310.ser.key.ZonedDateTimeKeySerializer;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Optional;
import java.util.Set;

/** The part of {@link Risks} for a field whose times are stored without zone or fraction. */
final class TimeRisks {
  private static final Set<Class<?>> WITH_NANOS =
      Set.of(
          Instant.class,
          LocalDateTime.class,
          LocalTime.class,
          OffsetDateTime.class,
          OffsetTime.class,
          ZonedDateTime.class);

  private TimeRisks() {}

  /** The cause, if there is one. What a serializer of the user's keeps is unknown. */
  static Optional<String> of(JavaType type, AnnotatedMember accessor, ObjectMapper mapper) {
    AnnotationIntrospector marks = mapper.getSerializationConfig().getAnnotationIntrospector();
    if (marks.findSerializer(accessor) != null
        || marks.findSerializationConverter(accessor) != null) {
      return Optional.empty();
    }
    JavaType held = type;
    // A container's type may name itself.
    for (int depth = 0; depth < 6 && held.getContentType() != null; depth++) {
      if (held.isMapLikeType()
          && held.getKeyType().hasRawClass(ZonedDateTime.class)
          && marks.findKeySerializer(accessor) == null
          && dropsZonesOfKeys(mapper)) {
        return Optional.of(
            "its keys are stored without their zone, so a time in a zone such as Europe/Berlin is"
                + " refused; declare them as OffsetDateTime");
      }
      held = held.getContentType();
    }
    JsonFormat.Value format = marks.findFormat(accessor);
    return format != null && format.hasPattern() && marks.findContentSerializer(accessor) == null
        ? ofPattern(held.getRawClass(), format)
        : Optional.empty();
  }

  private static boolean dropsZonesOfKeys(ObjectMapper mapper) {
    try {
      Object keys =
          mapper.getSerializerProviderInstance().findKeySerializer(ZonedDateTime.class, null);
      return keys.getClass() == ZonedDateTimeKeySerializer.class;
    } catch (JsonMappingException refusesEveryKey) {
      return false;
    }
  }

  private static Optional<String> ofPattern(Class<?> time, JsonFormat.Value format) {
    String letters = format.getPattern().replaceAll("'[^']*'", " ");
    boolean cuts =
        WITH_NANOS.contains(time)
            ? !letters.matches(".*(S{9}|n|N).*")
            : time == Date.class && !letters.contains("S");
    // Without the offset, the hour that is repeated in autumn is ambiguous.
    boolean keepsOffset = !format.hasTimeZone() && letters.matches(".*[XxZO].*");
    boolean dropsZone =
        time == ZonedDateTime.class
            ? !(keepsOffset && letters.contains("VV"))
            : time == OffsetDateTime.class && !keepsOffset;
    if (!cuts && !dropsZone) {
      return Optional.empty();
    }
    return Optional.of(
        "its pattern does not keep "
            + (cuts && dropsZone
                ? "every zone and fraction of a second"
                : cuts ? "every fraction of a second" : "every zone")
            + ", so some times are refused; convert them in the constructor, or store them"
            + " without a pattern");
  }
}
