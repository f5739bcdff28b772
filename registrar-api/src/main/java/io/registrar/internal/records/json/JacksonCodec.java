package io.registrar.internal.records.json;

import static io.registrar.internal.records.json.UnknownFields.words;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.records.failure.LossyReadException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes records through Jackson. This defines the format of {@code JsonCodec}, and
 * unlike {@link PlainJson} it handles any class and any text.
 */
public final class JacksonCodec<V> {
  private final Class<V> type;
  private final JsonMapping mapping;
  private final ObjectReader reader;
  private final ObjectWriter writer;
  private final Shapes shapes;
  private final Declared declared;
  private final RoundTripCheck roundTripCheck;

  // Built on first use: only a migration's former type, or a result from before one, needs it.
  private volatile @Nullable OverlookedParts overlooked;

  public JacksonCodec(Class<V> type) {
    this(type, JsonMapping.USUAL);
  }

  /** A codec with a mapper of its own, so that the modules affect no other type. */
  public JacksonCodec(Class<V> type, List<Module> modules) {
    this(type, JsonMapping.with(modules));
  }

  private JacksonCodec(Class<V> type, JsonMapping mapping) {
    this.type = type;
    this.mapping = mapping;
    reader = mapping.mapper().readerFor(type);
    writer = mapping.mapper().writerFor(type);
    shapes =
        mapping.shapes(mapping.hasModules() ? Shapes.Writer.MODULES : Shapes.Writer.NOBODY, type);
    declared = declaredBy(type, mapping);
    roundTripCheck = new RoundTripCheck(type);
  }

  /** See {@link Risks}. */
  public Map<String, String> risks() {
    return Risks.of(type, shapes);
  }

  /** See {@link HeldClasses}. */
  public Set<Class<?>> classesWithin(V value) {
    return HeldClasses.within(value, shapes);
  }

  /** The type parameters of a record's own class are unknown, so readers may rely on any. */
  private static Declared declaredBy(Class<?> type, JsonMapping mapping) {
    JavaType root = mapping.mapper().constructType(type);
    return root.isContainerType() || Shapes.isOfJdk(type) ? Declared.of(root) : Declared.EXACTLY;
  }

  /** Sets Jackson up, and touches no class of the application. */
  public static void load() {
    var unused = JsonMapping.USUAL;
  }

  /**
   * Returns the modules that have no effect, because a module of the same name is registered before
   * them.
   */
  public static List<Module> ignored(List<Module> modules) {
    return JsonMapping.repeated(modules);
  }

  public V decode(byte[] bytes) {
    try {
      V value = read(bytes);
      if (value == null) {
        throw new IllegalArgumentException("null is not a record");
      }
      return value;
    } catch (IOException e) {
      throw new IllegalArgumentException(explain(e), e);
    }
  }

  /** See {@link OverlookedParts#firstIn}. */
  public Optional<String> overlookedIn(byte[] readable, byte[] rewritten) {
    OverlookedParts parts = overlooked;
    if (parts == null) {
      parts = new OverlookedParts(type, mapping);
      overlooked = parts;
    }
    return parts.firstIn(readable, rewritten);
  }

  /** The first of the {@link CollapsedSets} in bytes that can be read. */
  public Optional<String> collapsedSetIn(byte[] readable) {
    CollapsedSets collapsed = new CollapsedSets();
    try {
      read(readable, collapsed);
    } catch (IOException e) {
      throw new IllegalArgumentException(explain(e), e);
    }
    return collapsed.firstField();
  }

  private @Nullable V read(byte[] bytes) throws IOException {
    return read(bytes, new CollapsedSets());
  }

  /** Only a second read looks closely at sets, because that is slow. */
  private @Nullable V read(byte[] bytes, CollapsedSets collapsed) throws IOException {
    try {
      return read(reader, bytes);
    } catch (JsonMappingException | LossyReadException e) {
      if (Causes.find(e, LossyReadException.class).isEmpty()) {
        throw e;
      }
      return read(collapsed.notedBy(reader), bytes);
    }
  }

  /**
   * Reads one value, and refuses any token after it. Jackson's own check for trailing tokens is not
   * used, because it would also fail a custom deserializer that reads a subtree.
   */
  private @Nullable V read(ObjectReader reader, byte[] bytes) throws IOException {
    Map<String, String> suspects = MisnamedFields.begin();
    try (JsonParser parser = reader.createParser(bytes)) {
      V value = reader.readValue(parser);
      JsonToken trailing = parser.nextToken();
      if (trailing != null) {
        throw new JsonParseException(parser, "Trailing token (" + trailing + ") after the value");
      }
      if (!suspects.isEmpty()) {
        JsonNode written = mapping.mapper().readTree(SortingGenerator.write(writer, value));
        suspects.keySet().removeIf(name -> written.findValue(name) != null); // a getter's own
        MisnamedFields.confirm(suspects, mapping.mapper().readTree(bytes));
      }
      return value;
    }
  }

  public byte[] encode(V value, byte @Nullable [] previous) {
    try {
      byte[] known = SortingGenerator.write(writer, value);
      return previous == null ? known : keepUnknown(value, known, previous);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          RoundTripCheck.missingScalaModule(e, mapping).orElseGet(() -> Failures.ofWriting(e)), e);
    }
  }

  /**
   * As {@link #encode}, for a value that is encoded already.
   *
   * @param known the value's encoding, without the unknown fields of {@code previous}
   */
  @SuppressWarnings("ReferenceEquality")
  public byte[] keepUnknown(V value, byte[] known, byte[] previous) {
    try {
      CollapsedSets collapsed = new CollapsedSets();
      V replaced = read(previous, collapsed);
      if (Arrays.equals(SortingGenerator.write(writer, replaced), previous)) {
        return known;
      }
      ObjectMapper mapper = mapping.mapper();
      Variants variants = new Variants(mapping, type);
      JsonNode before = UnknownFields.tree(mapper, previous);
      JsonNode read = variants.tree(replaced);
      JsonNode now = variants.tree(value);
      FieldAliases.resolve(before, read);
      FieldAliases.resolve(MissingNode.getInstance(), now);
      // The order of a set decides the objects' ids, so parts of two texts cannot be mixed.
      if (variants.hasObjectIds()
          && !UnknownFields.isSame(now, read)
          && words(before, new HashMap<>()).equals(words(read, new HashMap<>()))) {
        return known;
      }
      JsonNode kept = new UnknownFields(variants, collapsed, mapper).keep(now, before, read);
      return kept == before ? previous : SortingGenerator.write(mapper.writer(), kept);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "its type cannot read the record that it replaces: " + Failures.ofReading(e), e);
    }
  }

  /**
   * Decodes the bytes and compares the result with the value.
   *
   * @throws IllegalArgumentException if the bytes cannot be read, or something would be lost; the
   *     message says what to do
   */
  public V roundTrip(V value, byte[] bytes) {
    V back;
    try {
      back = read(bytes);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(roundTripCheck.explain(e, mapping), e);
    } catch (IOException e) {
      throw new IllegalArgumentException(Failures.ofReading(e), e);
    }
    if (back == null) {
      throw new IllegalArgumentException("it would come back as null");
    }
    ValueComparison.requireWhole(value, back, shapes, declared);
    return back;
  }

  /** The comparison of {@link #roundTrip}, for what a codec of the application has decoded. */
  public static void requireWhole(Object value, Object back, Class<?> codec) {
    JsonMapping mapping = JsonMapping.USUAL;
    ValueComparison.requireWhole(
        value,
        back,
        mapping.shapes(Shapes.Writer.OWN_CODEC, codec),
        declaredBy(value.getClass(), mapping));
  }

  private static String message(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
  }

  /**
   * Describes a failure by the path within the value and what is wrong there, without the excerpt
   * of the JSON that Jackson would append.
   */
  private static String explain(IOException failure) {
    if (!(failure instanceof JsonProcessingException e)) {
      return message(failure);
    }
    String what =
        e instanceof ValueInstantiationException && e.getCause() != null
            ? message(e.getCause())
            : Objects.requireNonNullElse(e.getOriginalMessage(), e.getClass().getSimpleName());
    if (e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
      return mapping.getPath().stream().map(JacksonCodec::step).collect(Collectors.joining("."))
          + ": "
          + what;
    }
    return what;
  }

  private static String step(JsonMappingException.Reference reference) {
    return reference.getFieldName() != null
        ? reference.getFieldName()
        : "[" + reference.getIndex() + "]";
  }
}
