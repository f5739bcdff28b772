package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes a bean's null or empty value where Jackson would leave it out, if its absence would bring
 * back another default.
 */
final class EmptyValueWriter extends BeanPropertyWriter {
  private static final long serialVersionUID = 1L;

  /** What the property is in an object that was just constructed. */
  private final transient @Nullable Object whenAbsent;

  private EmptyValueWriter(
      BeanPropertyWriter usual, PropertyName name, @Nullable Object whenAbsent) {
    super(usual, name);
    this.whenAbsent = whenAbsent;
  }

  /** Leaves a module's own writers alone, and all those of a class whose defaults are unknown. */
  static void replaceIn(List<BeanPropertyWriter> writers, BeanDescription type) {
    try {
      Object blank = type.isRecordType() ? null : type.instantiateBean(true);
      if (blank != null) {
        writers.replaceAll(usual -> replacing(usual, blank));
      }
    } catch (IllegalArgumentException noBlank) {
      return; // the comparison still refuses a value that would be lost
    }
  }

  private static BeanPropertyWriter replacing(BeanPropertyWriter usual, Object blank) {
    if (usual.getClass() != BeanPropertyWriter.class || !usual.willSuppressNulls()) {
      return usual;
    }
    try {
      usual.getMember().fixAccess(true);
      return new EmptyValueWriter(usual, usual.getFullName(), usual.getMember().getValue(blank));
    } catch (IllegalArgumentException needsOtherFields) {
      return usual;
    }
  }

  @Override
  protected BeanPropertyWriter _new(PropertyName name) {
    return new EmptyValueWriter(this, name, whenAbsent);
  }

  @Override
  public void serializeAsField(Object bean, JsonGenerator json, SerializerProvider provider)
      throws Exception {
    int written = json.getOutputContext().getEntryCount();
    super.serializeAsField(bean, json, provider);
    if (json.getOutputContext().getEntryCount() == written) {
      Object value = get(bean);
      if (isEmpty(value) && !Objects.equals(value, whenAbsent)) {
        provider.defaultSerializeField(getName(), value, json);
      }
    }
  }

  private static boolean isEmpty(@Nullable Object value) {
    return value == null
        || "".equals(value)
        || (value instanceof Optional<?> maybe && maybe.isEmpty())
        || (value instanceof Collection<?> all && all.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty());
  }
}
