package io.registrar.record.internal.json;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the built-in records' JSON, in the form that they usually have, without Jackson,
 * whose class loading and compilation would be most of a cold start. Without this class, a start
 * with 100,000 agents takes 1.5 times as long. Thread-safe.
 *
 * <p>Jackson defines the format. This class gives exactly Jackson's result or none: it declines
 * white space, escapes, text outside ASCII, unknown or reordered fields, and every invalid value.
 * The exception is a field with a {@link NestedJsonBinding}, which accepts some escapes and text
 * outside ASCII.
 */
public final class FastJson<V> {
  /**
   * The only classes that take this fast path; {@code FastJsonTest} compares each with Jackson. Any
   * other class might use a feature of Jackson that is not implemented here. The classes are listed
   * by name, because this package must not depend on them.
   */
  public static final Set<String> CLASSES =
      Set.of(
          "io.registrar.internal.expiry.Receipt",
          "io.registrar.internal.header.RegistryHeader",
          "io.registrar.internal.witness.LastSeen",
          "io.registrar.record.Agent",
          "io.registrar.record.AuditEntry",
          "io.registrar.record.Framework",
          "io.registrar.record.Machine",
          "io.registrar.record.MasterInfo",
          "io.registrar.record.Quota",
          "io.registrar.record.Reservation",
          "io.registrar.record.ResourceProvider",
          "io.registrar.record.Weight");

  private final Class<V> type;
  private final TextBinding text;

  // Built on first use: most registries hold only some of the kinds.
  private volatile @Nullable JsonBinding binding;

  public FastJson(Class<V> type, TextBinding text) {
    this.type = type;
    this.text = text;
  }

  /** The value, or null if Jackson has to read these bytes. */
  public @Nullable V decode(byte[] bytes) {
    try {
      AsciiJsonReader in = new AsciiJsonReader(bytes);
      Object value = binding().read(in);
      return in.isAtEnd() ? type.cast(value) : null;
    } catch (UnusualJsonException e) {
      return null;
    }
  }

  /** The bytes, or null if Jackson has to write this value. */
  public byte @Nullable [] encode(V value) {
    if (!type.isInstance(value)) {
      return null;
    }
    try {
      AsciiJsonWriter out = new AsciiJsonWriter();
      binding().write(value, out);
      return out.toBytes();
    } catch (UnusualJsonException e) {
      return null;
    }
  }

  private JsonBinding binding() {
    JsonBinding known = binding;
    if (known == null) {
      known = JsonBinding.of(type, text);
      binding = known;
    }
    return known;
  }
}
