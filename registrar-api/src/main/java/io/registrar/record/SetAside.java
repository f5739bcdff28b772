package io.registrar.record;

import io.registrar.spi.RecordKey;
import java.nio.charset.StandardCharsets;

/**
 * [Internal] Quarantine for undecodable records that were declared dispensable. They are preserved
 * byte for byte under a kind that is never decoded, and appear in {@code Registry.stored()}.
 *
 * @hidden
 */
public final class SetAside {
  /** The kind of every record that was set aside. */
  public static final String KIND = "registrar-set-aside";

  private static final char MARK = '#';

  private SetAside() {}

  /**
   * The quarantine key: the record's kind and id, truncated if necessary, plus its digest to avoid
   * collisions.
   *
   * @param key the original key
   * @param value its bytes
   */
  public static RecordKey keyOf(RecordKey key, byte[] value) {
    String digest = MARK + Digest.of(key, value).hex();
    String name = key.kind() + "/" + key.id();
    int room = RecordKey.MAX_ID_BYTES - digest.length();
    while (name.getBytes(StandardCharsets.UTF_8).length > room) {
      name = name.substring(0, name.offsetByCodePoints(name.length(), -1));
    }
    return new RecordKey(KIND, name + digest);
  }

  /** The kind that a value had, given its key in the quarantine. */
  public static String kindOf(RecordKey aside) {
    return aside.id().split("/", 2)[0];
  }
}
