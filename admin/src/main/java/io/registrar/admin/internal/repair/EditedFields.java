package io.registrar.admin.internal.repair;

import io.registrar.record.JsonCodec;
import io.registrar.record.StoredFields;
import java.util.List;
import java.util.Optional;

/**
 * Finds the slips in an edited value that its class reads without complaint. It compares the fields
 * that were sent with those that the class writes after reading them.
 */
final class EditedFields {
  private final FieldCounts sent;
  private final FieldCounts read;
  private final FieldCounts replaced;
  private final FieldCounts replacedAsRead;
  private final boolean hasUnknown;

  /**
   * @param value one that the codec reads and writes
   */
  <V> EditedFields(JsonCodec<V> codec, Optional<byte[]> before, byte[] value) {
    sent = FieldCounts.of(value);
    read = FieldCounts.of(codec.encode(codec.decode(value), null));
    replaced = before.map(FieldCounts::of).orElse(FieldCounts.NONE);
    replacedAsRead = before.flatMap(it -> asRead(codec, it)).orElse(replaced);
    hasUnknown = !StoredFields.areKnownTo(codec, value);
  }

  /** Empty for an unreadable value, which is what most repairs replace. */
  private static <V> Optional<FieldCounts> asRead(JsonCodec<V> codec, byte[] stored) {
    try {
      return Optional.of(FieldCounts.of(codec.encode(codec.decode(stored), null)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The primitives that the replaced value had, and that would be read as 0 or false. */
  List<String> lostPrimitives() {
    return read.fields()
        // Under an alias, only the reading shows the field.
        .filter(it -> replaced.has(it) || replacedAsRead.hasOtherThanZero(it))
        .filter(it -> filledIn(it, sent, read) > filledIn(it, replaced, replacedAsRead))
        .toList();
  }

  /** A constructor may turn a given value into 0 or false, and that is no slip. */
  private static int filledIn(String field, FieldCounts given, FieldCounts asRead) {
    int newZeros = asRead.zeros(field) - given.zeros(field);
    return Math.max(0, Math.min(newZeros, asRead.primitives(field) - given.primitives(field)));
  }

  /** The outermost fields that neither the class nor the replaced value has. */
  List<String> newUnknownFields() {
    return sent.fields()
        .filter(it -> hasUnknown && !read.has(it) && !replaced.has(it))
        .filter(it -> sent.ownerOf(it).map(read::has).orElse(true))
        .toList();
  }
}
