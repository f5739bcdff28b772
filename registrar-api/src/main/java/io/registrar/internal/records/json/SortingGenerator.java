package io.registrar.internal.records.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the JSON of each set and map that has no {@link Order}, so that equal values have equal
 * bytes. A set is sorted by its elements' bytes. A map is sorted by its keys if they are {@code
 * Comparable}, and otherwise by its entries' bytes.
 *
 * <p>It rearranges what has been written, so each element is encoded once, whichever serializer
 * does that.
 */
final class SortingGenerator extends JsonGeneratorDelegate {
  /**
   * Jackson 2.18.0 and 2.18.1 take U+F800 to U+FFFF for half of a surrogate pair when they write
   * bytes.
   */
  private static final boolean GARBLES_BYTES = garblesBytes();

  private final Text out;
  private @Nullable Open open;
  private int objectIds;

  private static final class Text extends ByteArrayOutputStream {
    Text() {
      super(512);
    }

    byte[] array() {
      return buf;
    }
  }

  /**
   * A set or a map that is being written, and will be sorted.
   *
   * @param start the offset of its first member
   * @param names those of a map's entries, as they have been written
   * @param objectIds how many had been written before it
   */
  private record Open(
      Object all,
      JsonStreamContext context,
      int start,
      List<String> names,
      int objectIds,
      @Nullable Open outer) {}

  private SortingGenerator(ObjectWriter writer, Text out) throws IOException {
    super(
        GARBLES_BYTES
            ? writer.createGenerator(new OutputStreamWriter(out, UTF_8))
            : writer.createGenerator(out),
        false);
    this.out = out;
  }

  /** The value's JSON in UTF-8. */
  static byte[] write(ObjectWriter writer, @Nullable Object value) throws IOException {
    return write(writer, value, UnaryOperator.identity());
  }

  /** The same, written through a generator in front of this one. */
  static byte[] write(
      ObjectWriter writer, @Nullable Object value, UnaryOperator<JsonGenerator> through)
      throws IOException {
    Text out = new Text();
    try (JsonGenerator json = through.apply(new SortingGenerator(writer, out))) {
      writer.writeValue(json, value);
    }
    return out.toByteArray();
  }

  private static boolean garblesBytes() {
    String text = "\uff0c,";
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    JsonFactory factory =
        JsonFactory.builder().enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8).build();
    try (JsonGenerator json = factory.createGenerator(bytes)) {
      json.writeString(text);
    } catch (IOException e) {
      return true; // Jackson has refused valid text
    }
    return !bytes.toString(UTF_8).contains(text);
  }

  @Override
  public void writeStartObject(@Nullable Object value) throws IOException {
    super.writeStartObject(value);
    begun(value);
  }

  @Override
  public void writeStartObject(@Nullable Object value, int size) throws IOException {
    writeStartObject(value);
  }

  @Override
  public void writeStartArray(@Nullable Object value) throws IOException {
    super.writeStartArray(value);
    begun(value);
  }

  @Override
  public void writeStartArray(@Nullable Object value, int size) throws IOException {
    writeStartArray(value);
  }

  @Override
  public WritableTypeId writeTypePrefix(WritableTypeId type) throws IOException {
    WritableTypeId written = delegate.writeTypePrefix(type);
    if (type.valueShape.isStructStart()) {
      begun(type.forValue);
    }
    return written;
  }

  @Override
  public void writeFieldName(String name) throws IOException {
    super.writeFieldName(name);
    Open map = innermost();
    if (map != null) {
      map.names.add(name);
    }
  }

  /** Jackson asks this before it writes an object's id, or a reference to one. */
  @Override
  public boolean canWriteObjectId() {
    objectIds++;
    return false;
  }

  @Override
  public void writeEndObject() throws IOException {
    ended();
    super.writeEndObject();
  }

  @Override
  public void writeEndArray() throws IOException {
    ended();
    super.writeEndArray();
  }

  private void begun(@Nullable Object value) throws IOException {
    JsonStreamContext context = getOutputContext();
    boolean several =
        context.inObject()
            ? value instanceof Map<?, ?> map && map.size() > 1
            : value instanceof Set<?> set && set.size() > 1;
    if (value != null && several && Order.of(value) == Order.NONE) {
      open = new Open(value, context, offset(), new ArrayList<>(), objectIds, open);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private @Nullable Open innermost() {
    return open != null && open.context == getOutputContext() ? open : null;
  }

  private void ended() throws IOException {
    Open ending = innermost();
    if (ending != null) {
      open = ending.outer;
      if (objectIds == ending.objectIds) { // a reference must not come before its object
        int end = offset();
        new Members(out.array(), ending.start, end).sortAs(ending.all, ending.names);
      }
    }
  }

  private int offset() throws IOException {
    flush();
    return out.size();
  }
}
