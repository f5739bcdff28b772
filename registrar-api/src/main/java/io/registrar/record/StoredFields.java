package io.registrar.record;

import io.registrar.internal.records.json.MisnamedFields;
import java.util.Optional;

/**
 * [Internal] Compares the fields of a stored value with those of a class.
 *
 * @hidden
 */
public final class StoredFields {
  private StoredFields() {}

  /**
   * Reads a value as a master does, which checks more than the codec.
   *
   * @throws IllegalArgumentException if it is none of this type
   */
  public static <V> V read(RecordType<V> type, byte[] stored) {
    return type.decode(stored);
  }

  /** The first field with a set of which a {@link JsonCodec} reads several elements as one. */
  public static Optional<String> collapsedSet(Codec<?> codec, byte[] readable) {
    return codec instanceof JsonCodec<?> json ? json.collapsedSetIn(readable) : Optional.empty();
  }

  /**
   * Whether the value, which was read from these bytes, lacks one of their fields. That of a
   * computed getter is never read, but is written again, and so is not lost.
   */
  public static <V> boolean areLostIn(JsonCodec<V> codec, V value, byte[] stored) {
    return !areKnownTo(codec, stored)
        && codec.overlookedIn(stored, codec.encode(value, null)).isPresent();
  }

  /** Whether a {@link JsonCodec} has a name or an alias for each. True for any other codec. */
  public static boolean areKnownTo(Codec<?> codec, byte[] stored) {
    return !(codec instanceof JsonCodec)
        || !MisnamedFields.meetsUnknownField(() -> codec.decode(stored));
  }
}
