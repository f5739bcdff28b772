package io.registrar.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether the values of one class come back from their JSON, and what to do if they do not. */
final class RoundTripCheck {

  private final Class<?> type;
  private final Differences differences;

  // Judged on first use, for it looks at every class that a value may hold.
  private volatile @Nullable Optional<RoundTripShape> sure;

  RoundTripCheck(Class<?> type) {

    this.type = type;
    this.differences = new Differences();
  }

  /** False if it must be tried; see {@link RoundTripShape}. */
  boolean isSure(Object value) {
    Optional<RoundTripShape> judged = sure;
    if (judged == null) {
      judged = new RoundTripShapes(differences).of(type);
      sure = judged;
    }
    return judged.isPresent() && judged.get().comesBack(value);
  }

  /**
   * @throws IllegalArgumentException if something of the value would be lost
   */
  void requireSame(Object value, @Nullable Object back) {
    Optional<Differences.Lost> lost = differences.between(value, back);
    if (lost.isPresent()) {
      throw new IllegalArgumentException(lost.get().explain());
    }
  }

  /** Why a value cannot be read back, and the cure. */
  String explain(JsonProcessingException e) {
    String what = "it could not be read back: ";
    if (!(e instanceof InvalidDefinitionException definition) || definition.getType() == null) {
      return what + JsonText.explain(e) + "; have " + name(type) + " accept what it gives out";
    }
    Class<?> culprit = definition.getType().getRawClass();
    Use use = find(JacksonCodec.MAPPER.constructType(type), culprit, "", new HashSet<>());
    String component =
        use == null || use.path.isEmpty() ? "" : "its component '" + use.path + "': ";
    String cure;
    if (use != null && use.as == Role.KEY) {
      cure =
          "nothing says how a key of a map becomes a "
              + name(culprit)
              + "; take text for the keys, or give "
              + name(culprit)
              + " a static method with @JsonCreator that takes the text, and one with @JsonValue that"
              + " gives it";
    } else if (definition.getType().isAbstract()) {
      cure =
          "nothing says which "
              + name(culprit)
              + " it is; annotate "
              + name(culprit)
              + " with @JsonTypeInfo and @JsonSubTypes";
    } else {
      cure =
          JsonText.explain(e)
              + "; make "
              + name(culprit)
              + " a record, or mark with @JsonCreator what makes one";
    }
    return what + component + cure;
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
        JavaType of = JacksonCodec.MAPPER.constructType(component.getGenericType());
        Use use = find(of, culprit, deeper, seen);
        if (use != null) {
          return use;
        }
      }
    }
    return null;
  }

  private static String name(Class<?> type) {
    return type.getSimpleName();
  }
}
