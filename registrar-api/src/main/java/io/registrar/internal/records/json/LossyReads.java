package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.ContainerDeserializerBase;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.ReferenceType;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.registrar.internal.base.library.Library;
import io.registrar.internal.records.failure.LossyReadException;
import java.io.IOException;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes a record unreadable if a field's type cannot hold what is stored: a {@link Narrowing}, or a
 * set for an array with duplicates. A read for {@link CollapsedSets} refuses only duplicate
 * scalars.
 */
final class LossyReads {
  private LossyReads() {}

  /**
   * @param ownModules whether the embedder has added modules, which may write a time in any form
   */
  static SimpleModule module(boolean ownModules) {
    return new SimpleModule("lossy reads refused") {
      @Override
      public void setupModule(SetupContext context) {
        context.addBeanDeserializerModifier(new Modifier(ownModules));
      }
    };
  }

  private static final class Modifier extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    private final boolean ownModules;

    Modifier(boolean ownModules) {
      this.ownModules = ownModules;
    }

    @Override
    public BeanDeserializerBuilder updateBuilder(
        DeserializationConfig config, BeanDescription type, BeanDeserializerBuilder builder) {
      MisnamedFields.showUnknown(config, builder);
      return builder;
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription type, JsonDeserializer<?> usual) {
      return noting(type.getType(), usual);
    }

    @Override
    public JsonDeserializer<?> modifyArrayDeserializer(
        DeserializationConfig config,
        ArrayType type,
        BeanDescription bean,
        JsonDeserializer<?> usual) {
      return noting(type, usual);
    }

    @Override
    public JsonDeserializer<?> modifyReferenceDeserializer(
        DeserializationConfig config,
        ReferenceType type,
        BeanDescription bean,
        JsonDeserializer<?> usual) {
      return noting(type, usual);
    }

    @Override
    public JsonDeserializer<?> modifyCollectionDeserializer(
        DeserializationConfig config,
        CollectionType type,
        BeanDescription bean,
        JsonDeserializer<?> usual) {
      return noting(type, usual);
    }

    /** An embedder's deserializer converts on purpose, and so does an enum's default constant. */
    private JsonDeserializer<?> noting(JavaType type, JsonDeserializer<?> usual) {
      Narrowing narrowing = Narrowing.to(type.getRawClass());
      boolean mayLose =
          (narrowing != null && !(ownModules && narrowing.isOfTime()))
              || (type.isTypeOrSubTypeOf(Set.class)
                  && type.isCollectionLikeType()
                  && !type.getContentType().isEnumType());
      return mayLose && Library.JACKSON.has(usual.getClass().getName())
          ? new Noting(usual, type, "(the value)")
          : usual;
    }
  }

  private static final class Noting extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    private final JavaType type;
    private final String field;

    /** Null for a set. */
    private final @Nullable Narrowing narrowing;

    Noting(JsonDeserializer<?> usual, JavaType type, String field) {
      super(usual);
      this.type = type;
      this.field = field;
      narrowing = Narrowing.to(type.getRawClass());
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> contextual) {
      return new Noting(contextual, type, field);
    }

    /** The name is the declared one: a path could hold the key of a map, which is a value. */
    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property)
        throws JsonMappingException {
      JsonDeserializer<?> usual =
          context.handleSecondaryContextualization(_delegatee, property, type);
      if (holdsReferences(usual) || (property != null && hasOwnForm(property, context))) {
        return usual;
      }
      return new Noting(usual, type, property == null ? field : property.getName());
    }

    /** A reference to a later object enters its set only once that object has been read. */
    private static boolean holdsReferences(JsonDeserializer<?> usual) {
      JsonDeserializer<?> element =
          usual instanceof ContainerDeserializerBase<?> set ? set.getContentDeserializer() : null;
      return element != null && element.getObjectIdReader() != null;
    }

    private boolean hasOwnForm(BeanProperty property, DeserializationContext context) {
      JsonSerialize written = property.getAnnotation(JsonSerialize.class);
      return property.findPropertyFormat(context.getConfig(), type.getRawClass()).hasPattern()
          || (narrowing == null && property.getMetadata().getContentNulls() == Nulls.SKIP)
          || (narrowing != null && narrowing.isOfTime() && written != null);
    }

    @Override
    public @Nullable Object deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      if (narrowing == null) {
        return readSet(json, context);
      }
      if (type.isArrayType()) {
        return _delegatee.deserialize(checkingEach(json, narrowing), context);
      }
      noteIf(narrowing.loses(json));
      return _delegatee.deserialize(json, context);
    }

    private @Nullable Object readSet(JsonParser json, DeserializationContext context)
        throws IOException {
      CollapsedSets collapsed = CollapsedSets.of(context);
      if (collapsed != null && mayHaveTwins()) {
        return readNoting(collapsed, context.bufferAsCopyOfValue(json), context);
      }
      JsonStreamContext array =
          json.hasToken(JsonToken.START_ARRAY) ? json.getParsingContext() : null;
      Object read = _delegatee.deserialize(json, context);
      noteIf(
          array != null
              && array.inArray()
              && read instanceof Set<?> set
              && set.size() < array.getEntryCount());
      return read;
    }

    /**
     * Objects with the very same JSON are one element without a loss. Up to 1.10.0 a set's own type
     * could store those, if they differed only in what was not stored.
     */
    private @Nullable Object readNoting(
        CollapsedSets collapsed, TokenBuffer stored, DeserializationContext context)
        throws IOException {
      JsonNode array = context.readTree(stored.asParserOnFirstToken());
      Set<JsonNode> distinct = new HashSet<>();
      array.forEach(distinct::add);
      Object read = _delegatee.deserialize(stored.asParserOnFirstToken(), context);
      if (read instanceof Set<?> set && set.size() < distinct.size()) {
        noteIf(distinct.stream().anyMatch(it -> it.isValueNode() && !it.isNull()));
        collapsed.add(array, field);
      }
      return read;
    }

    private boolean mayHaveTwins() {
      Class<?> element = type.getContentType().getRawClass();
      return !Shapes.isOfJdk(element)
          || !Comparable.class.isAssignableFrom(element)
          || element == ZonedDateTime.class;
    }

    /** Jackson reads the elements of a primitive array without a deserializer. */
    private JsonParser checkingEach(JsonParser json, Narrowing element) {
      return new JsonParserDelegate(json) {
        @Override
        public @Nullable JsonToken nextToken() throws IOException {
          JsonToken token = json.nextToken();
          noteIf(element.loses(json));
          return token;
        }
      };
    }

    private void noteIf(boolean lost) {
      if (lost) {
        throw new LossyReadException(field);
      }
    }
  }
}
