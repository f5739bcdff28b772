package io.registrar.zookeeper.internal.node;

import io.registrar.internal.base.value.Sha256;
import java.util.Base64;

/** A prefix of a text's SHA-256, encoded for use in a node name. */
final class TextHash {
  private TextHash() {}

  /** The hash in this many characters of {@code A-Z a-z 0-9 _ -}, six bits each. */
  static String of(String text, int chars) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(Sha256.of(text))
        .substring(0, chars);
  }
}
