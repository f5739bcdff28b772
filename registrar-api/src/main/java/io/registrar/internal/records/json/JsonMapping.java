package io.registrar.internal.records.json;

import static com.fasterxml.jackson.databind.AnnotationIntrospector.pair;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.registrar.internal.base.library.LibraryClasses;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Jackson as it is set up for records. One setting here can change every stored record.
 *
 * @param listing a copy of {@code mapper} that also writes each object's table of
 *     {@code @JsonAlias} names, for {@link FieldAliases#resolve}
 * @param shapes those that have been asked for
 */
record JsonMapping(ObjectMapper mapper, ObjectMapper listing, Map<Object, Shapes> shapes) {
  /** Only the storage limits the length of strings and names. */
  static final StreamReadConstraints ANY_LENGTH =
      StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .build();

  /** The mapping shared by all types that add no Jackson modules of their own. */
  static final JsonMapping USUAL = with(List.of());

  static JsonMapping with(List<Module> modules) {
    ObjectMapper mapper = strict(modules);
    return new JsonMapping(
        mapper,
        mapper.copy().registerModule(FieldAliases.listing(mapper)),
        new ConcurrentHashMap<>());
  }

  /**
   * @param ofApplication a class of the application, which tells its other classes from libraries'
   */
  Shapes shapes(Shapes.Writer writer, Class<?> ofApplication) {
    String application = LibraryClasses.organisation(ofApplication);
    return shapes.computeIfAbsent(
        List.of(writer, application), any -> new Shapes(mapper, writer, application));
  }

  /**
   * Returns the modules whose name is already registered. Jackson ignores them, and must go on
   * doing so: if they took effect, they could change the stored JSON so that earlier releases could
   * not read it.
   */
  static List<Module> repeated(List<Module> modules) {
    Set<Object> seen = new HashSet<>();
    List.of(new JavaTimeModule(), new Jdk8Module()).forEach(own -> seen.add(own.getTypeId()));
    return modules.stream().filter(m -> m.getTypeId() != null && !seen.add(m.getTypeId())).toList();
  }

  boolean hasModules() {
    return this != USUAL;
  }

  private static ObjectMapper strict(List<Module> modules) {
    // Jackson's guard against hash collisions counts the field names of all records that this
    // factory has read, so it could refuse a record that is already stored. It is turned off.
    JsonFactory factory =
        JsonFactory.builder()
            .streamReadConstraints(ANY_LENGTH)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();
    ObjectMapper mapper =
        JsonMapper.builder(factory)
            .addHandler(new MisnamedFields())
            .addModule(new JavaTimeModule())
            .addModule(new Jdk8Module())
            .addModule(new WholeForms())
            // Jackson applies the modifiers of modules in reverse order. This module is added
            // before those below, so it wraps the deserializers that they produce.
            .addModule(LossyReads.module(!modules.isEmpty()))
            // The embedder's modules come before our checks and settings, which then override them.
            .addModules(modules)
            .addModule(new StorableText())
            .addModule(FieldAliases.reading())
            .defaultPropertyInclusion(
                JsonInclude.Value.construct(
                    JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            // Only a record's components are stored, not derived properties.
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .build();
    mapper.setAnnotationIntrospectors(
        pair(mapper.getSerializationConfig().getAnnotationIntrospector(), new Annotations()),
        pair(mapper.getDeserializationConfig().getAnnotationIntrospector(), new Annotations()));
    for (Class<?> time : List.of(OffsetDateTime.class, ZonedDateTime.class)) {
      mapper
          .configOverride(time)
          .setFormat(
              JsonFormat.Value.empty()
                  .withoutFeature(JsonFormat.Feature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE));
    }
    mapper
        .coercionConfigFor(LogicalType.Textual)
        .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
        .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
        .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail);
    return mapper;
  }
}
