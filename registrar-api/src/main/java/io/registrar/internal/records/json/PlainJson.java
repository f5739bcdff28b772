package io.registrar.internal.records.json;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and checks the records that {@link PlainTypes} admits, without Jackson. Encoding
 * and checking a record of 300 bytes costs a third of what it does through Jackson. Thread-safe.
 *
 * <p>Jackson defines the format, and {@link ValueComparison} what is whole. This class gives
 * exactly their result or none. It refuses nothing: it declines every invalid value, nulls in
 * collections, and all text that it would not have written, such as unknown or reordered fields.
 */
public final class PlainJson<V> {
  /** The library's own classes, which are plain and immutable. This package cannot name them. */
  public static final Set<String> BUILT_IN =
      Set.of(
          "io.registrar.internal.registrar.request.Receipt",
          "io.registrar.internal.registrar.header.RegistryHeader",
          "io.registrar.internal.registrar.witness.LastSeen",
          "io.registrar.record.Agent",
          "io.registrar.record.AuditEntry",
          "io.registrar.record.Framework",
          "io.registrar.record.Machine",
          "io.registrar.record.MasterInfo",
          "io.registrar.record.Quota",
          "io.registrar.record.Reservation",
          "io.registrar.record.ResourceProvider",
          "io.registrar.record.Weight");

  private static final int SPARE_BYTES = 64;
  private static final int MOST_USUAL_BYTES = 32 * 1024;

  private final Class<V> type;
  private final JsonBinding binding;

  // The size of the latest value. A stale read only costs a larger buffer or a copy.
  private int usualBytes;

  /**
   * A value's bytes, which decode to all of it.
   *
   * @param back what the bytes decode to; null if it was not asked for
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Whole<V>(byte[] bytes, @Nullable V back) {}

  private PlainJson(Class<V> type, JsonBinding binding) {
    this.type = type;
    this.binding = binding;
  }

  /**
   * Null unless the class is a plain record.
   *
   * @param text a further class that is one JSON string
   */
  public static <V> @Nullable PlainJson<V> of(Class<V> type, TextBinding text) {
    JsonBinding binding = type.isRecord() ? PlainTypes.bind(type, text) : null;
    return binding == null ? null : new PlainJson<>(type, binding);
  }

  /** The value, or null if Jackson has to read these bytes. */
  public @Nullable V decode(byte[] bytes) {
    try {
      JsonInput in = new JsonInput(bytes);
      Object value = binding.read(in);
      return in.isAtEnd() ? type.cast(value) : null;
    } catch (UnusualJsonException e) {
      return null;
    }
  }

  /** The bytes, or null if Jackson has to write this value. */
  public byte @Nullable [] encode(V value) {
    Whole<V> written = write(value, false);
    return written == null ? null : written.bytes();
  }

  /**
   * The bytes and what they decode to, if that is all of the value; otherwise null. Nothing is
   * parsed: each constructor gets the arguments that a reader would give it.
   */
  public @Nullable Whole<V> encodeWhole(V value) {
    return write(value, true);
  }

  private @Nullable Whole<V> write(V value, boolean rebuilding) {
    try {
      JsonOutput out = new JsonOutput(usualBytes + SPARE_BYTES, rebuilding);
      Object back = binding.write(value, out);
      usualBytes = Math.min(out.size(), MOST_USUAL_BYTES);
      boolean lost = rebuilding && !binding.isSame(value, back);
      return lost ? null : new Whole<>(out.toBytes(), type.cast(back));
    } catch (UnusualJsonException | RuntimeException e) { // Jackson reports a failure's place
      return null;
    }
  }
}
