package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes why Jackson has failed during a put. A refusal reaches clients and logs, so these texts
 * quote no value: no key of a map, and no message of a parser or of the application's code.
 */
public final class Failures {
  private static final int MOST_FIELDS = 8;

  private Failures() {}

  static String ofWriting(IOException failure) {
    Throwable root = root(failure);
    if (root instanceof InvalidDefinitionException e
        && e.getType() != null
        && RoundTripCheck.isGuavas(e.getType().getRawClass())) {
      return fields(failure) + RoundTripCheck.forGuava(e.getType().getRawClass());
    }
    return fields(failure)
        + (root instanceof JsonProcessingException e ? e.getOriginalMessage() : thrown(root));
  }

  static String ofReading(IOException failure) {
    Throwable root = root(failure);
    if (root instanceof StreamConstraintsException limit) {
      return fields(failure) + limit.getOriginalMessage();
    }
    return fields(failure)
        + (root instanceof JsonProcessingException
            ? "Jackson cannot read it (" + root.getClass().getSimpleName() + ")"
            : thrown(root));
  }

  /** The exception's class and place, or its message if this package has written that. */
  public static String thrown(Throwable failure) {
    Optional<StackTraceElement> place =
        Stream.of(failure.getStackTrace())
            .filter(it -> it.getModuleName() == null || !it.getModuleName().startsWith("java."))
            .findFirst();
    boolean ours =
        failure.getStackTrace().length > 0
            && failure
                .getStackTrace()[0]
                .getClassName()
                .startsWith(Failures.class.getPackageName());
    return ours
        ? String.valueOf(failure.getMessage())
        : failure.getClass().getSimpleName() + place.map(it -> " in " + it).orElse("");
  }

  private static Throwable root(Throwable failure) {
    return Causes.find(failure, Throwable.class).orElse(failure);
  }

  private static String fields(IOException failure) {
    String path =
        failure instanceof JsonMappingException e
            ? e.getPath().stream()
                .filter(Failures::isDeclared)
                .map(JsonMappingException.Reference::getFieldName)
                .limit(MOST_FIELDS)
                .collect(Collectors.joining("."))
            : "";
    return path.isEmpty() ? "" : "the field '" + path + "': ";
  }

  /** Any other name is a key: of a map, an entry, a library's map or a {@code @JsonAnySetter}. */
  private static boolean isDeclared(JsonMappingException.Reference step) {
    Object owner = step.getFrom();
    String name = step.getFieldName();
    if (owner == null || name == null) {
      return false;
    }
    ObjectMapper mapper = JsonMapping.USUAL.mapper();
    var type = mapper.constructType(owner instanceof Class<?> named ? named : owner.getClass());
    try {
      return !type.isContainerType()
          && (declares(mapper.getSerializationConfig().introspect(type), name)
              || declares(mapper.getDeserializationConfig().introspect(type), name));
    } catch (IllegalArgumentException needsItsModule) {
      return false;
    }
  }

  /** A builder's fields are no properties. */
  private static boolean declares(BeanDescription bean, String name) {
    return Stream.of(bean.getBeanClass().getDeclaredFields())
            .anyMatch(it -> it.getName().equals(name))
        || bean.findProperties().stream().anyMatch(it -> it.getName().equals(name));
  }
}
