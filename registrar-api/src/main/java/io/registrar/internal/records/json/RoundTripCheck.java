package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why Jackson cannot read what it has written of one class, and suggests a fix. */
final class RoundTripCheck {
  private final Class<?> type;

  RoundTripCheck(Class<?> type) {
    this.type = type;
  }

  /** Explains why a value cannot be read back, and how to fix it. */
  String explain(JsonProcessingException e, JsonMapping mapping) {
    String what = "it could not be read back: ";
    if (e instanceof InvalidTypeIdException unlisted && unlisted.getBaseType() != null) {
      return what
          + Failures.ofReading(e)
          + "; "
          + unlisted.getBaseType().getRawClass().getSimpleName()
          + " has @JsonTypeInfo, so list each of its subtypes in @JsonSubTypes";
    }
    Optional<String> ofScala = missingScalaModule(e, mapping);
    if (ofScala.isPresent()) {
      return what + ofScala.get();
    }
    if (e instanceof MismatchedInputException other
        && other.getTargetType() != null
        && isGuavas(other.getTargetType())) {
      return what + Failures.ofReading(e) + "; " + forGuava(other.getTargetType());
    }
    if (!(e instanceof InvalidDefinitionException definition) || definition.getType() == null) {
      return what
          + Failures.ofReading(e)
          + "; have "
          + type.getSimpleName()
          + " accept the values that its accessors return";
    }
    Class<?> culprit = definition.getType().getRawClass();
    Use use = find(JsonMapping.USUAL.mapper().constructType(type), culprit, "", new HashSet<>());
    String component =
        use == null || use.path.isEmpty() ? "" : "its component '" + use.path + "': ";
    String name = culprit.getSimpleName();
    String remedy;
    if (culprit.getName().startsWith("tools.jackson.")) {
      remedy =
          name
              + " is Jackson 3's, and records are stored with Jackson 2; declare it as"
              + " com.fasterxml.jackson.databind.JsonNode, or keep the JSON in a String";
    } else if (isGuavas(culprit)) {
      remedy = forGuava(culprit);
    } else if (use != null && use.as == Role.KEY) {
      remedy =
          "a map key cannot be converted to a "
              + name
              + "; use strings as keys, or give "
              + name
              + " a static method with @JsonCreator that takes the text, and one with"
              + " @JsonValue that returns it";
    } else if (definition.getType().isAbstract()) {
      remedy =
          "the subtype of "
              + name
              + " is not stored; annotate "
              + name
              + " with @JsonTypeInfo and @JsonSubTypes";
    } else if (isKotlin(culprit) && !mapping.hasModules()) {
      remedy =
          name
              + " is a Kotlin class; give its codec jackson-module-kotlin with"
              + " JsonCodec.withModules, as the section 'Kotlin' of docs/records.md shows, and give RequestKey.once the RecordType in place of the class";
    } else {
      remedy =
          Failures.ofReading(e)
              + "; make "
              + name
              + " a record, or annotate its constructor or factory with @JsonCreator";
    }
    return what + component + remedy;
  }

  /** The remedy, if Jackson has failed to write or read a Scala class for want of its module. */
  static Optional<String> missingScalaModule(IOException failure, JsonMapping mapping) {
    Class<?> culprit = null;
    if (failure instanceof InvalidDefinitionException e && e.getType() != null) {
      culprit = e.getType().getRawClass();
    } else if (failure instanceof MismatchedInputException e) {
      culprit = e.getTargetType(); // the only parameter of a constructor is taken for the whole
    }
    if (culprit == null
        || !isScala(culprit)
        || mapping.mapper().getRegisteredModuleIds().toString().contains("Scala")) {
      return Optional.empty();
    }
    return Optional.of(
        culprit.getSimpleName()
            + " is a Scala class; give its codec jackson-module-scala with JsonCodec.withModules,"
            + " as the section 'Scala' of docs/records.md shows, and give RequestKey.once the"
            + " RecordType in place of the class");
  }

  static boolean isGuavas(Class<?> type) {
    return type.getName().startsWith("com.google.common.");
  }

  static String forGuava(Class<?> type) {
    return type.getSimpleName()
        + " is Guava's; give the codec the GuavaModule of jackson-datatype-guava with"
        + " JsonCodec.withModules, or use a class of the JDK, such as List, Map or String";
  }

  /** Every case class implements {@code scala.Product}. */
  private static boolean isScala(Class<?> type) {
    return type.getName().startsWith("scala.")
        || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .anyMatch(RoundTripCheck::isScala);
  }

  private static boolean isKotlin(Class<?> type) {
    return Stream.of(type.getAnnotations())
        .anyMatch(mark -> mark.annotationType().getName().equals("kotlin.Metadata"));
  }

  private enum Role {
    VALUE,
    KEY
  }

  private record Use(String path, Role as) {}

  /** Where a class is used within another. */
  private @Nullable Use find(JavaType in, Class<?> culprit, String path, Set<Class<?>> seen) {
    if (in.getRawClass() == culprit) {
      return new Use(path, Role.VALUE);
    }
    if (in.isMapLikeType() && in.getKeyType().getRawClass() == culprit) {
      return new Use(path, Role.KEY);
    }
    for (int i = 0; i < in.containedTypeCount(); i++) {
      Use use = find(in.containedType(i), culprit, path, seen);
      if (use != null) {
        return use;
      }
    }
    if (in.getRawClass().isRecord() && seen.add(in.getRawClass())) {
      for (RecordComponent component : in.getRawClass().getRecordComponents()) {
        String deeper = (path.isEmpty() ? "" : path + ".") + component.getName();
        JavaType of = JsonMapping.USUAL.mapper().constructType(component.getGenericType());
        Use use = find(of, culprit, deeper, seen);
        if (use != null) {
          return use;
        }
      }
    }
    return null;
  }
}
