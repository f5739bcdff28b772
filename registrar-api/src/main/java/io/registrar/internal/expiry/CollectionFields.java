package io.registrar.internal.expiry;

import io.registrar.internal.expiry.RequestFields.Part;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds content in the own fields of a map or collection, of which only the elements count in a
 * {@link RequestFingerprint}.
 *
 * <p>A subclass of a complete class of Java's, such as {@code HashMap}, needs no field for its
 * elements, so each of its fields is content. In any other class the fields hold the elements, and
 * only a text that is not among them can be told to be more.
 */
final class CollectionFields extends ClassValue<CollectionFields.Own> {
  record Own(List<Part> fields, boolean holdElements) {}

  @Override
  protected Own computeValue(Class<?> type) {
    List<Part> fields = new ArrayList<>();
    Class<?> owner = type;
    for (; !RequestFields.isJavas(owner); owner = Objects.requireNonNull(owner.getSuperclass())) {
      for (Field field : owner.getDeclaredFields()) {
        if (RequestFields.counts(field) && field.trySetAccessible()) {
          fields.add(Part.of(field));
        }
      }
    }
    return new Own(
        List.copyOf(fields), owner == Object.class || Modifier.isAbstract(owner.getModifiers()));
  }

  /**
   * @throws IllegalArgumentException if another request with the same elements could differ from it
   */
  void requireNoContent(Object container) {
    Own own = get(container.getClass());
    for (Part field : own.fields()) {
      Object held = field.in(container);
      if (held != null
          && (!own.holdElements() || (held instanceof String && !contains(container, held)))) {
        throw RequestFields.unfit(
            container.getClass(),
            "only its elements would count, and not its field '"
                + field.name()
                + "'; use a record of both, or mark a field transient that is no content");
      }
    }
  }

  /** By iterating, since a lookup may reject the class or reorder the entries. */
  private static boolean contains(Object container, Object text) {
    return container instanceof Map<?, ?> map
        ? contains(map.keySet(), text) || contains(map.values(), text)
        : ((Collection<?>) container).stream().anyMatch(text::equals);
  }
}
