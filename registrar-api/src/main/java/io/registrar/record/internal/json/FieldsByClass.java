package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The fields of each of an embedder's classes, and how far the checks of puts look into each field.
 * Each class is examined once.
 */
final class FieldsByClass extends ClassCache<FieldsByClass.Shape> {
  /** For an embedder's own codec, which may store any field. */
  static final FieldsByClass OF_ANY_CODEC = new FieldsByClass(null, null);

  /**
   * @param isBean false for a class of the JDK, a container, and one that cannot be examined
   * @param nested the slots that can hold a subclass, or a class with its own {@code equals}
   */
  record Shape(boolean isBean, List<Slot> slots, List<Slot> nested) {
    static final Shape NO_BEAN = new Shape(false, List.of(), List.of());
  }

  /** How much of a field readers expect back, and so how far the checks look into it. */
  enum Reach {
    /** It refers back to its owner. */
    NONE,
    /** As {@link #SCALARS}, unless it is null once decoded: its accessor may fill it as a cache. */
    PRESET,
    /** Only whether it is set: it is private and final, so the constructor may set it anew. */
    PRESENCE,
    /** Its scalars, also in the JDK's containers. It is not written, or in a form of its own. */
    SCALARS,
    /** Also its objects, but no container of the embedder's, which a serializer may never read. */
    OBJECTS,
    /** All that it holds, which Jackson reads anyway. */
    ALL
  }

  /**
   * @param unset null, 0 or false
   * @param declared the class of its innermost content
   * @param mayRefuse whether a loss here refuses a put; elsewhere programs may rely on the loss
   */
  record Slot(
      Field field,
      Reach reach,
      boolean isWritten,
      boolean mayRefuse,
      @Nullable Object unset,
      Class<?> declared) {
    @Nullable Object in(Object owner) {
      try {
        return field.get(owner);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + field, e);
      }
    }
  }

  private final @Nullable ObjectMapper mapper;
  private final @Nullable MeantFields meant;

  FieldsByClass(@Nullable ObjectMapper mapper, @Nullable MeantFields meant) {
    this.mapper = mapper;
    this.meant = meant;
  }

  @Override
  protected Shape computeValue(Class<?> type) {
    if (TransparentTypes.isOfJdk(type) || type.isArray() || Enum.class.isAssignableFrom(type)) {
      return Shape.NO_BEAN;
    }
    try {
      return mapper == null || meant == null ? ofFields(type) : ofJson(type, mapper, meant);
    } catch (JsonMappingException | RuntimeException | LinkageError e) {
      LoggerFactory.getLogger(FieldsByClass.class).debug("cannot examine {}", type, e);
      return Shape.NO_BEAN;
    }
  }

  private static Shape bean(List<Slot> slots) {
    return new Shape(
        true,
        slots,
        slots.stream()
            .filter(it -> it.reach().compareTo(Reach.OBJECTS) >= 0)
            .filter(it -> !TransparentTypes.contain(it.field()))
            .toList());
  }

  private static Shape ofFields(Class<?> type) {
    if (Iterable.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
      return Shape.NO_BEAN;
    }
    List<Slot> slots = new ArrayList<>();
    for (Class<?> at = type; !TransparentTypes.isOfJdk(at); at = at.getSuperclass()) {
      for (Field field : at.getDeclaredFields()) {
        boolean kept = (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
        if (kept && !field.getName().contains("$") && field.trySetAccessible()) {
          slots.add(new Slot(field, Reach.OBJECTS, true, false, unset(field), Object.class));
        }
      }
    }
    return bean(slots);
  }

  private static Shape ofJson(Class<?> type, ObjectMapper mapper, MeantFields meant)
      throws JsonMappingException {
    JavaType mapped = mapper.constructType(type);
    Set<String> names = new HashSet<>();
    boolean ownForm = true;
    if (mapper.getSerializerProviderInstance().findValueSerializer(mapped)
        instanceof BeanSerializerBase serializer) {
      ownForm = false;
      serializer.properties().forEachRemaining(it -> names.add(it.getName()));
    }
    boolean iterable = Iterable.class.isAssignableFrom(type);
    if (ownForm && (iterable || mapped.isContainerType() || mapped.isReferenceType())) {
      return Shape.NO_BEAN;
    }
    BeanDescription bean = mapper.getSerializationConfig().introspect(mapped);
    Set<Field> ordinary = new HashSet<>();
    meant.notLeftOut(type).forEach(it -> ordinary.add(it.field().getAnnotated()));
    List<Slot> slots = new ArrayList<>();
    for (MeantFields.Meant one : meant.notIgnored(type)) {
      AnnotatedField annotated = one.field();
      Field field = annotated.getAnnotated();
      Optional<BeanPropertyDefinition> property = propertyOf(field, bean.findProperties());
      boolean written = property.filter(it -> names.contains(it.getName())).isPresent();
      boolean constant = Modifier.isFinal(field.getModifiers());
      boolean plain = ordinary.contains(field);
      if (!(written || one.exposed() || constant) || !isReadable(field)) {
        continue;
      }
      boolean anyGetter = annotated.getType().isMapLikeType() && bean.findAnyGetter() != null;
      Reach reach;
      if (property.map(BeanPropertyDefinition::findReferenceType).stream()
          .anyMatch(it -> it.isBackReference())) {
        reach = Reach.NONE;
      } else if (!written && !one.exposed()) {
        reach = Reach.PRESENCE;
      } else if (one.hasOwnForm() || annotated.hasAnnotation(JsonIdentityReference.class)) {
        reach = Reach.SCALARS;
      } else if (written) {
        reach = Reach.ALL;
      } else if (ownForm || anyGetter) {
        reach = Reach.OBJECTS;
      } else {
        boolean data =
            constant || one.settable() || one.isHalfIgnored() || isState(field.getType());
        reach = data ? Reach.SCALARS : Reach.PRESET;
      }
      JavaType content = annotated.getType();
      for (int depth = 0; depth < 9 && content.getContentType() != null; depth++) {
        content = content.getContentType();
      }
      slots.add(
          new Slot(field, reach, written, plain && !iterable, unset(field), content.getRawClass()));
    }
    return bean(slots);
  }

  /** Behind an accessor, these are far more often a counter, a state or its time than a cache. */
  private static boolean isState(Class<?> type) {
    return type.isPrimitive()
        || Stream.of(Enum.class, Number.class, Boolean.class, Temporal.class, Date.class)
            .anyMatch(it -> it.isAssignableFrom(type));
  }

  /** Jackson makes the call, because a module may open its package to Jackson alone. */
  private static boolean isReadable(Field field) {
    try {
      ClassUtil.checkAndFixAccess(field, true);
      return true;
    } catch (IllegalArgumentException closedModule) {
      return false;
    }
  }

  private static @Nullable Object unset(Field field) {
    return Array.get(Array.newInstance(field.getType(), 1), 0);
  }

  /** A getter may have another name than its field, as {@code getItem} for {@code mItem}. */
  private static Optional<BeanPropertyDefinition> propertyOf(
      Field field, List<BeanPropertyDefinition> properties) {
    String name = field.getName().toLowerCase(Locale.ROOT);
    return properties.stream()
        .filter(BeanPropertyDefinition::couldSerialize)
        .filter(
            property ->
                property.hasField()
                    ? property.getField().getAnnotated().equals(field)
                    : property.getRawPrimaryType() == field.getType()
                        && name.matches(
                            "(m|_|m_)?"
                                + Pattern.quote(property.getInternalName().toLowerCase(Locale.ROOT))
                                + "_?"))
        .findAny();
  }
}
