package io.registrar.record.internal.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a {@link FieldWalk} needs to know of an embedder's class. Never ask for one of the JDK. */
final class Shapes extends ClassValue<Shapes.Shape> {
  /**
   * @param isContainer whether a module maps it as a collection, so that its fields mean nothing
   */
  record Shape(OwnEquals ownEquals, boolean isContainer, List<Slot> slots) {}

  enum Role {
    /** It is written, or callers can see it, so readers expect it. */
    EXPECTED,
    /** It is private and final, so the constructor may set it anew. */
    CONSTANT,
    /** An annotation omits it, or gives it a form of its own. */
    ANNOTATED,
    /** It is transient, or private and mutable. */
    CACHE
  }

  /**
   * @param unset null, 0 or false
   * @param meant null unless the field is one of {@link MeantFields}
   * @param getter null unless the field is written through one
   */
  record Slot(
      Field field,
      Role role,
      boolean isTransparent,
      @Nullable Object unset,
      MeantFields.@Nullable Meant meant,
      @Nullable AnnotatedMethod getter) {
    /** Whether readers cannot expect it back as it was put. */
    boolean isExempt() {
      return role == Role.ANNOTATED || role == Role.CACHE;
    }

    boolean hasGetterThatAgrees(Object one, Object other) {
      return getter != null
          && getter.getAnnotated().trySetAccessible()
          && Objects.deepEquals(getter.getValue(one), getter.getValue(other));
    }

    @Nullable Object in(Object owner) {
      try {
        return field.get(owner);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + field, e);
      }
    }
  }

  private final SerializationConfig config;
  private final MeantFields meant;

  Shapes(SerializationConfig config, MeantFields meant) {
    this.config = config;
    this.meant = meant;
  }

  @Override
  protected Shape computeValue(Class<?> type) {
    JavaType mapped = config.constructType(type);
    if (mapped.isContainerType()
        || mapped.isReferenceType()
        || Iterable.class.isAssignableFrom(type)) {
      return new Shape(OwnEquals.NONE, true, List.of());
    }
    List<BeanPropertyDefinition> written =
        config.introspect(mapped).findProperties().stream()
            .filter(BeanPropertyDefinition::couldSerialize)
            .toList();
    Set<Field> candidates = new HashSet<>();
    meant.notLeftOut(type).forEach(it -> candidates.add(it.field().getAnnotated()));
    List<Slot> slots = new ArrayList<>();
    for (Class<?> at = type; at != null && !TransparentTypes.isOfJdk(at); at = at.getSuperclass()) {
      for (Field field : at.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !field.getName().contains("$")
            && field.trySetAccessible()) {
          slots.add(slot(type, field, candidates.contains(field), propertyOf(field, written)));
        }
      }
    }
    return new Shape(OwnEquals.of(type), false, List.copyOf(slots));
  }

  private Slot slot(
      Class<?> owner, Field field, boolean isCandidate, Optional<BeanPropertyDefinition> written) {
    MeantFields.Meant known =
        meant.get(owner).stream()
            .filter(it -> it.field().getAnnotated().equals(field))
            .findAny()
            .orElse(null);
    Role role;
    if (!isCandidate) {
      role = Modifier.isTransient(field.getModifiers()) ? Role.CACHE : Role.ANNOTATED;
    } else if (written.isPresent() || (known != null && known.exposed())) {
      role = Role.EXPECTED;
    } else {
      role = known != null ? Role.CONSTANT : Role.CACHE;
    }
    Object unset = Array.get(Array.newInstance(field.getType(), 1), 0);
    return new Slot(
        field,
        role,
        TransparentTypes.contain(field),
        unset,
        known,
        written.map(BeanPropertyDefinition::getGetter).orElse(null));
  }

  /** A getter may have another name than its field, as {@code getItem} for {@code mItem}. */
  private static Optional<BeanPropertyDefinition> propertyOf(
      Field field, List<BeanPropertyDefinition> written) {
    String name = field.getName().toLowerCase(Locale.ROOT);
    return written.stream()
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
