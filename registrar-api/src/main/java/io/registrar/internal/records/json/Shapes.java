package io.registrar.internal.records.json;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.ser.std.JsonValueSerializer;
import io.registrar.internal.base.library.LibraryClasses;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * By what {@link ValueComparison} judges the objects of each class. Each class is examined once.
 */
final class Shapes extends ClassCache<Shapes.Shape> {
  enum Kind {
    /** A value of the JDK, or a constant, by its {@code equals}. */
    VALUE,
    /** A value of the JDK whose {@code equals} is missing or asks the network, by its text. */
    TEXT,
    /** An array, a collection, a map or one of the JDK's holders, by what it holds. */
    CONTAINER,
    TREE,
    /**
     * A library's class that a module writes. Nobody can mark its caches, so it has its own say.
     */
    MODULE,
    /** The same under a codec of the user's: by its {@code equals}, or else by its fields. */
    EQUALS,
    FIELDS,
    /** Nothing shows what it holds. */
    CLOSED
  }

  /**
   * @param needsItsClass false if another class may stand for it, as one list for another
   */
  record Shape(Kind kind, List<Slot> slots, boolean needsItsClass) {
    Shape(Kind kind, boolean needsItsClass) {
      this(kind, List.of(), needsItsClass);
    }
  }

  /** Who writes the classes that Jackson does not know. */
  enum Writer {
    NOBODY,
    MODULES,
    OWN_CODEC
  }

  final ObjectMapper mapper;
  private final Writer writer;
  private final String application;
  private volatile @Nullable Parts parts;

  /**
   * @param application the organisation whose classes the user can change
   */
  Shapes(ObjectMapper mapper, Writer writer, String application) {
    this.mapper = mapper;
    this.writer = writer;
    this.application = application;
  }

  boolean isOfOwnCodec() {
    return writer == Writer.OWN_CODEC;
  }

  /** The objects within one of the kind {@link Kind#MODULE}. */
  List<Object> partsOf(Object value) {
    Parts known = parts;
    if (known == null) {
      known = new Parts(mapper, this);
      parts = known;
    }
    return known.of(value);
  }

  @Override
  protected Shape computeValue(Class<?> type) {
    try {
      return examine(type);
    } catch (LinkageError e) { // a member names a class that is absent
      return closed();
    }
  }

  private Shape examine(Class<?> type) {
    if (Enum.class.isAssignableFrom(type)) {
      return new Shape(Kind.VALUE, true);
    } else if (JsonNode.class.isAssignableFrom(type)) {
      return new Shape(Kind.TREE, false);
    } else if (type.isArray()) {
      return new Shape(Kind.CONTAINER, false);
    } else if (isAny(type, Collection.class, Map.class)) {
      return ofContainer(type);
    } else if (!isOfJdk(type) || type == Object.class) {
      return ofObject(type);
    } else if (isAny(type, Optional.class, AtomicReference.class, Map.Entry.class)) {
      return new Shape(Kind.CONTAINER, false);
    } else if (type != URL.class && hasEquals(type)) {
      return new Shape(Kind.VALUE, true);
    }
    boolean text =
        isAny(
            type, URL.class, Number.class, CharSequence.class, AtomicBoolean.class, Pattern.class);
    return text ? new Shape(Kind.TEXT, true) : closed();
  }

  private Shape ofContainer(Class<?> type) {
    Class<?> base = type;
    while (!isOfJdk(base)) {
      base = base.getSuperclass();
    }
    // Beside the elements of an ArrayList or a HashMap, a subclass's field is further data. In
    // any other class it may be what holds the elements.
    boolean inherits = base != Object.class && !Modifier.isAbstract(base.getModifiers());
    if (base == type || (!inherits && isOfLibrary(type))) {
      return new Shape(Kind.CONTAINER, false);
    }
    return slots(type)
        .map(slots -> new Shape(Kind.CONTAINER, slots, inherits && !slots.isEmpty()))
        .orElseGet(() -> inherits ? closed() : new Shape(Kind.CONTAINER, false));
  }

  private Shape ofObject(Class<?> type) {
    if (writer == Writer.MODULES && isLeftToModule(type)) {
      return new Shape(Kind.MODULE, false);
    } else if (writer == Writer.OWN_CODEC && hasLibrarysEquals(type)) {
      return new Shape(Kind.EQUALS, slots(type).orElse(List.of()), false);
    }
    return slots(type).map(slots -> new Shape(Kind.FIELDS, slots, true)).orElseGet(this::closed);
  }

  private Optional<List<Slot>> slots(Class<?> type) {
    return Slot.of(type, mapper.getSerializationConfig());
  }

  /** A codec of the user's needs no open package, so there only the class is compared. */
  private Shape closed() {
    return new Shape(writer == Writer.OWN_CODEC ? Kind.FIELDS : Kind.CLOSED, true);
  }

  private boolean isLeftToModule(Class<?> type) {
    try {
      return isLeftToModule(
          mapper.getSerializationConfig().introspectClassAnnotations(type).getClassInfo(),
          mapper.getSerializerProviderInstance().findValueSerializer(type));
    } catch (JsonMappingException e) {
      return false; // only a field that is not stored can hold it
    }
  }

  boolean isLeftToModule(AnnotatedClass type, JsonSerializer<?> serializer) {
    return !(serializer instanceof BeanSerializerBase || serializer instanceof JsonValueSerializer)
        && !type.hasAnnotation(JsonSerialize.class)
        && hasLibrarysEquals(type.getRawType());
  }

  private boolean hasLibrarysEquals(Class<?> type) {
    return !type.isRecord() && isOfLibrary(type) && hasEquals(type);
  }

  /** Whether it is or extends a library's class, as a generated message does. */
  private boolean isOfLibrary(@Nullable Class<?> type) {
    return type != null
        && !isOfJdk(type)
        && (isDeclaredByLibrary(type) || isOfLibrary(type.getSuperclass()));
  }

  boolean isDeclaredByLibrary(Class<?> type) {
    return LibraryClasses.isWellKnown(type) || LibraryClasses.has(type, application);
  }

  static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  private static boolean isAny(Class<?> type, Class<?>... bases) {
    return Stream.of(bases).anyMatch(base -> base.isAssignableFrom(type));
  }

  private static boolean hasEquals(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      return true; // an interface, whose implementations decide
    }
  }
}
