package io.registrar.record.internal.json;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.Converter;
import io.registrar.internal.Library;
import org.jspecify.annotations.Nullable;

/** Finds the maps that an embedder's code writes, and whose keys may therefore have any form. */
final class OwnKeyForms {
  /** A container may hold its own type. */
  private static final int MOST_NESTED = 8;

  private OwnKeyForms() {}

  /** Whether such code writes the field, the class that has it, or a container within it. */
  static boolean cover(BeanProperty field, JavaType key, ObjectMapper mapper) {
    if (writesKeys(field.getAnnotation(JsonSerialize.class), field.getType(), key)) {
      return true;
    }
    try {
      JavaType part = field.getType();
      for (int depth = 0; depth < MOST_NESTED && part.getContentType() != null; depth++) {
        if (writesKeys(part.getRawClass().getAnnotation(JsonSerialize.class), part, key)
            || hasOwnSerializer(part, mapper)) {
          return true;
        }
        part = part.getContentType();
      }
      if (field.getMember() == null) {
        return false;
      }
      JavaType owner = mapper.constructType(field.getMember().getDeclaringClass());
      AnnotatedMember value =
          mapper.getSerializationConfig().introspect(owner).findJsonValueAccessor();
      return (value != null && !value.getType().equals(field.getType()))
          || hasOwnSerializer(owner, mapper);
    } catch (JsonMappingException | RuntimeException | LinkageError e) {
      return false; // a class that cannot be written must not make its record unreadable
    }
  }

  private static boolean writesKeys(
      @Nullable JsonSerialize form, JavaType annotated, JavaType key) {
    if (form == null) {
      return false;
    }
    boolean writesContent =
        form.contentUsing() != JsonSerializer.None.class
            || form.contentConverter() != Converter.None.class;
    return form.keyUsing() != JsonSerializer.None.class
        || form.using() != JsonSerializer.None.class
        || form.converter() != Converter.None.class
        || (writesContent && !key.equals(annotated.getKeyType()));
  }

  private static boolean hasOwnSerializer(JavaType type, ObjectMapper mapper)
      throws JsonMappingException {
    JsonSerializer<?> writer = mapper.getSerializerProviderInstance().findValueSerializer(type);
    return writer instanceof StdDelegatingSerializer
        || !Library.JACKSON.has(writer.getClass().getName());
  }
}
