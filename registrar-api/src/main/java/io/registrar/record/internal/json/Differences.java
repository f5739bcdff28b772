package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.chrono.ChronoZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds data that a JSON round trip loses. The two values need not be equal: arrays never are, and
 * without a declared type a number is decoded as another numeric class and a time as text.
 */
final class Differences {

  /**
   * A part of a value that would be lost.
   *
   * @param path its path; empty for the whole value
   * @param put the original
   * @param back the decoded result
   */
  record Lost(String path, @Nullable Object put, @Nullable Object back) {
    private static final int SHOWN = 80;

    String explain() {
      String remedy =
          put == null
              ? "null is not stored, so make null its default, or use @JsonInclude(ALWAYS)"
              : back == null
                  ? "serialize it (@JsonInclude or @JsonProperty omits it), or have the constructor"
                      + " substitute that value for null; mark a cache transient"
                  : "make its constructor, accessor and annotations agree, so that the value"
                      + " survives a round trip (isX() needs @JsonProperty), or use @JsonIgnore";
      return describe() + "; " + remedy;
    }

    String describe() {
      String where = path.isEmpty() ? "it" : "its component '" + path + "'";
      return where + " would come back as " + show(back) + " instead of " + show(put);
    }

    private static String show(@Nullable Object value) {
      String text = String.valueOf(value);
      return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
    }
  }

  /** Kept, because the JVM builds a class's components anew at each call. */
  private static final ClassValue<List<RecordComponent>> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          List<RecordComponent> components = List.of(type.getRecordComponents());
          components.forEach(it -> it.getAccessor().trySetAccessible());
          return components;
        }
      };

  final JsonMapping mapping;

  // Objects may refer back to their owners.
  private @Nullable Set<Object> seen;

  /** The JSON of the objects that were compared by it; null until the first. */
  private @Nullable IdentityHashMap<Object, JsonNode> written;

  Differences(JsonMapping mapping) {
    this.mapping = mapping;
  }

  /** The first difference, if anything would be lost; what was absent is no loss. */
  @Nullable Lost find(String path, @Nullable Object put, @Nullable Object back) {
    if (put == null && back != null && mapping.hasModules() && !back.equals(Optional.empty())) {
      return new Lost(path, null, back); // a module may supply a default, as Kotlin's does
    }
    if (put == null || Objects.deepEquals(put, back) || put.equals(Optional.empty())) {
      return null;
    }
    return back == null ? new Lost(path, put, null) : despiteEquals(path, put, back);
  }

  /** As {@link #find}, whatever the {@code equals} of these two says. */
  @Nullable Lost despiteEquals(String path, Object put, Object back) {
    if (isPlainNumber(put) && isPlainNumber(back) && put.toString().equals(back.toString())) {
      return null;
    }
    if (put instanceof Record && put.getClass() == back.getClass()) {
      return inRecord(path, put, back);
    }
    if (put instanceof Optional<?> some && back instanceof Optional<?> other) {
      return find(path, some.get(), other.orElse(null));
    }
    if (put instanceof List<?> some && back instanceof List<?> other) {
      return inList(path, some, other);
    }
    if (put.getClass().isArray() && back.getClass().isArray()) {
      return inList(path, elements(put), elements(back));
    }
    if (put instanceof Map<?, ?> some
        && back instanceof Map<?, ?> other
        && some.keySet().equals(other.keySet())) {
      return inMap(path, some, other);
    }
    if (isSame(put, back)) {
      return unwritten(path, put, back);
    }
    boolean mayNameField = mapping.hasModules() && put.getClass() == back.getClass();
    Lost inField = mayNameField ? unwritten(path, put, back) : null;
    return inField != null ? inField : new Lost(path, put, back);
  }

  /** What a number of no declared type is put or decoded as; it has no field that could be lost. */
  private static boolean isPlainNumber(Object value) {
    return value instanceof Long
        || value instanceof Integer
        || value instanceof Double
        || value.getClass() == BigDecimal.class;
  }

  /** Equal JSON says nothing about what the serializer leaves out of both. */
  private @Nullable Lost unwritten(String path, Object put, Object back) {
    if (put instanceof Map<?, ?> some && back instanceof Map<?, ?> other) {
      return unwritten(path, some.values(), other.values());
    }
    if (put instanceof Collection<?> some && back instanceof Collection<?> other) {
      Map<JsonNode, Object> byJson = new HashMap<>();
      other.forEach(one -> byJson.put(json(one), one));
      List<?> twins = some.stream().map(one -> byJson.getOrDefault(json(one), one)).toList();
      return inList(path, new ArrayList<>(some), twins);
    }
    if (seen == null) {
      seen = Collections.newSetFromMap(new IdentityHashMap<>(4));
    }
    Set<Object> owners = seen;
    if (!owners.add(put)) {
      return null;
    }
    try {
      return inFields(path, put, back);
    } finally {
      owners.remove(put);
    }
  }

  private @Nullable Lost inFields(String path, Object put, Object back) {
    for (MeantFields.Meant meant : mapping.fields().get(put.getClass())) {
      AnnotatedField field = meant.field();
      Object before = field.getValue(put);
      Object unset = Array.get(Array.newInstance(field.getRawType(), 1), 0); // null, 0 or false
      Object after = unset;
      if (field.getDeclaringClass().isInstance(back)) {
        after = field.getValue(back);
        if (Objects.equals(after, unset) && !Objects.equals(before, unset)) {
          after = meant.afterGetter(back);
        }
      } else if (isWritten(field, json(put), put.getClass())) {
        continue; // written, and read as a scalar or a map because no class is declared
      }
      boolean setAnew = !meant.exposed() && !Objects.equals(after, unset);
      if (setAnew || (after == null && isEmpty(before))) {
        continue; // by the constructor, as a time of loading is; or omitted by @JsonInclude
      }
      Lost lost = find((path.isEmpty() ? "" : path + ".") + field.getName(), before, after);
      if (lost != null) {
        return lost;
      }
    }
    return null;
  }

  static boolean isEmpty(@Nullable Object value) {
    return (value instanceof Collection<?> some && some.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty());
  }

  /** A renamed field is recognized only by the count. */
  private boolean isWritten(AnnotatedField field, JsonNode json, Class<?> owner) {
    return !json.isObject()
        || json.has(field.getName())
        || json.size() >= mapping.fields().get(owner).size();
  }

  /** Missing for what has no JSON, such as a lock. */
  JsonNode json(@Nullable Object value) {
    if (written == null) {
      written = new IdentityHashMap<>(4);
    }
    return written.computeIfAbsent(value, this::write);
  }

  private JsonNode write(@Nullable Object value) {
    try {
      return mapping.mapper().readTree(JsonMapping.write(mapping.mapper().writer(), value));
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }

  private @Nullable Lost inRecord(String path, Object put, Object back) {
    for (RecordComponent component : COMPONENTS.get(put.getClass())) {
      Object before;
      Object after;
      try {
        before = component.getAccessor().invoke(put);
        after = component.getAccessor().invoke(back);
      } catch (ReflectiveOperationException e) {
        return isSame(put, back) ? null : new Lost(path, put, back);
      }
      String deeper = (path.isEmpty() ? "" : path + ".") + component.getName();
      Lost lost = isLeftOut(component) ? null : find(deeper, before, after);
      if (lost != null) {
        return lost;
      }
    }
    return null;
  }

  /** Whether the component is annotated as not stored. */
  private static boolean isLeftOut(RecordComponent component) {
    JsonIgnore ignored = component.getAccessor().getAnnotation(JsonIgnore.class);
    return ignored != null && ignored.value();
  }

  private @Nullable Lost inList(String path, List<?> put, List<?> back) {
    if (put.size() != back.size()) {
      return new Lost(path, put, back);
    }
    for (int i = 0; i < put.size(); i++) {
      Lost lost = find(path + "[" + i + "]", put.get(i), back.get(i));
      if (lost != null) {
        return lost;
      }
    }
    return null;
  }

  private @Nullable Lost inMap(String path, Map<?, ?> put, Map<?, ?> back) {
    for (Map.Entry<?, ?> entry : put.entrySet()) {
      Lost lost =
          find(path + "[" + entry.getKey() + "]", entry.getValue(), back.get(entry.getKey()));
      if (lost != null) {
        return lost;
      }
    }
    return null;
  }

  private static List<@Nullable Object> elements(Object array) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (int i = 0; i < Array.getLength(array); i++) {
      elements.add(Array.get(array, i));
    }
    return elements;
  }

  /** Whether two scalars or unordered collections are equivalent. */
  boolean isSame(Object put, Object back) {
    if (put instanceof ChronoZonedDateTime<?> time
        && back instanceof ChronoZonedDateTime<?> other) {
      return time.toInstant().equals(other.toInstant()); // a zone's name is not stored
    }
    if (put instanceof Number && back instanceof Number) {
      return isSameNumber(put.toString(), back.toString());
    }
    JsonNode some = json(put);
    JsonNode other = json(back);
    return some.equals(other) || (put instanceof Set && elements(some).equals(elements(other)));
  }

  private static boolean isSameNumber(String put, String back) {
    try {
      return Objects.equals(put, back) || new BigDecimal(put).compareTo(new BigDecimal(back)) == 0;
    } catch (NumberFormatException e) {
      return false; // unequal, and at least one is not finite
    }
  }

  private static Set<JsonNode> elements(JsonNode array) {
    Set<JsonNode> elements = new HashSet<>();
    array.forEach(elements::add);
    return elements;
  }
}
