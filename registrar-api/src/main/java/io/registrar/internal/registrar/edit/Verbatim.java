package io.registrar.internal.registrar.edit;

import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import io.registrar.spi.RecordKey;
import org.jspecify.annotations.Nullable;

/**
 * Values as their bytes. Never read with such a type: an entry may hold the value that its real
 * type has decoded.
 */
public final class Verbatim implements Codec<byte[]> {
  private Verbatim() {}

  /** A type under which every value has this key. */
  public static RecordType<byte[]> typeOf(RecordKey key) {
    return RecordType.of(key.kind(), new Verbatim(), any -> key.id());
  }

  @Override
  public byte[] decode(byte[] bytes) {
    return bytes;
  }

  @Override
  public byte[] encode(byte[] value, byte @Nullable [] previous) {
    return value;
  }
}
