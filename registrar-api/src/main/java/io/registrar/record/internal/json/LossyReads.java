package io.registrar.record.internal.json;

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
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.ReferenceType;
import io.registrar.internal.LostFields;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Notes the fields whose type cannot hold what is stored: a {@link Narrowing}, or a set for an
 * array with duplicates. It changes no result, because a master that reads such a record must still
 * lead.
 */
final class LossyReads {
  private LossyReads() {}

  static SimpleModule module() {
    SimpleModule module = new SimpleModule("lossy reads noted");
    module.setDeserializerModifier(new Modifier());
    return module;
  }

  private static final class Modifier extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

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
    private static JsonDeserializer<?> noting(JavaType type, JsonDeserializer<?> usual) {
      boolean mayLose =
          Narrowing.to(type.getRawClass()) != null
              || (type.isTypeOrSubTypeOf(Set.class)
                  && type.isCollectionLikeType()
                  && !type.getContentType().isEnumType());
      return mayLose && usual.getClass().getName().startsWith("com.fasterxml.")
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
      if (property == null) {
        return new Noting(usual, type, field);
      }
      boolean ownFormat =
          property.findPropertyFormat(context.getConfig(), type.getRawClass()).hasPattern();
      return ownFormat ? usual : new Noting(usual, type, property.getName());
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
        LostFields.add(field);
      }
    }
  }
}
