package io.registrar.internal.records.json;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;
import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a class passes over in a value that it can read: a field, a constant of an enum, or an
 * element of a set. It reads the value again with a mapper that tolerates none of them.
 * Thread-safe.
 */
final class OverlookedParts {
  /** Any other name is more likely the key of what used to be a map, and so a value. */
  private static final Pattern FIELD_NAME = Pattern.compile("[\\p{L}_$@][\\p{L}\\p{N}_$-]{0,63}");

  private final ObjectMapper mapper;
  private final ObjectReader reader;

  OverlookedParts(Class<?> type, JsonMapping mapping) {
    mapper =
        mapping
            .mapper()
            .copy()
            .registerModule(
                new SimpleModule("created defaults refused")
                    .setDeserializerModifier(new CreatedDefaults(mapping.mapper())))
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .disable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
    mapper.setAnnotationIntrospectors(
        mapper.getSerializationConfig().getAnnotationIntrospector(),
        new Intolerant(mapper.getDeserializationConfig().getAnnotationIntrospector()));
    reader = mapper.readerFor(type);
  }

  /**
   * The first such part, in words that quote no value.
   *
   * @param stored the usual mapper can read it, so any failure here comes from the difference
   */
  Optional<String> firstIn(byte[] stored) {
    try {
      CollapsedSets collapsed = new CollapsedSets();
      collapsed.notedBy(reader).readValue(stored);
      return collapsed
          .firstField()
          .map(it -> "what tells the elements of the set '" + it + "' apart");
    } catch (IOException e) {
      return Optional.of(words(e));
    }
  }

  private String words(IOException failure) {
    List<String> path = new ArrayList<>();
    if (failure instanceof JsonMappingException e) {
      e.getPath().stream().filter(this::isDeclared).forEach(step -> path.add(step.getFieldName()));
    }
    Optional<String> unknown =
        Causes.find(failure, UnrecognizedPropertyException.class)
            .map(UnrecognizedPropertyException::getPropertyName);
    if (unknown.isPresent() && FIELD_NAME.matcher(unknown.get()).matches()) {
      path.add(unknown.get());
      return "the stored field '" + String.join(".", path) + "'";
    }
    return (unknown.isPresent() ? "a field" : "an enum constant")
        + " that is stored in "
        + (path.isEmpty() ? "the record" : "the field '" + String.join(".", path) + "'");
  }

  /** The other steps are indexes, and the keys of maps and of {@code @JsonAnySetter}. */
  private boolean isDeclared(JsonMappingException.Reference step) {
    Object owner = step.getFrom();
    if (owner == null || step.getFieldName() == null) {
      return false;
    }
    var type = mapper.constructType(owner instanceof Class<?> named ? named : owner.getClass());
    return !type.isContainerType()
        && mapper.getDeserializationConfig().introspect(type).findProperties().stream()
            .anyMatch(it -> it.getName().equals(step.getFieldName()));
  }

  /** An annotation would override the mapper's settings. */
  private static final class Intolerant extends AnnotationIntrospectorPair {
    private static final long serialVersionUID = 1L;

    Intolerant(AnnotationIntrospector usual) {
      super(usual, AnnotationIntrospector.nopInstance());
    }

    @Override
    public JsonFormat.@Nullable Value findFormat(Annotated member) {
      JsonFormat.Value format = super.findFormat(member);
      return format == null
          ? null
          : format
              .withoutFeature(READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
              .withoutFeature(READ_UNKNOWN_ENUM_VALUES_AS_NULL);
    }

    @Override
    public JsonIgnoreProperties.@Nullable Value findPropertyIgnoralByName(
        MapperConfig<?> config, Annotated member) {
      JsonIgnoreProperties.Value ignored = super.findPropertyIgnoralByName(config, member);
      return ignored == null ? null : ignored.withoutIgnoreUnknown();
    }
  }
}
