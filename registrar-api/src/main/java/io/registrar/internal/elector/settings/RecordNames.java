package io.registrar.internal.elector.settings;

import io.registrar.spi.RecordKey;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** Record keys as a flag value: comma-separated, percent-encoded {@code KIND/ID} pairs. */
public final class RecordNames {
  private RecordNames() {}

  /** Formats the keys as a flag value. */
  public static String write(Collection<RecordKey> keys) {
    return keys.stream()
        .map(key -> key.kind() + "/" + encode(key.id()))
        .collect(Collectors.joining(","));
  }

  /**
   * @throws IllegalArgumentException if a key is invalid
   */
  static Set<RecordKey> read(String text) {
    return Arrays.stream(text.split(","))
        .map(String::stripLeading)
        .filter(name -> !name.isEmpty())
        .map(RecordNames::key)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static RecordKey key(String name) {
    int slash = name.indexOf('/');
    if (slash < 0) {
      throw new IllegalArgumentException("a record is named KIND/ID; got '" + name + "'");
    }
    // A percent sign that does not start an escape is literal.
    String id =
        name.substring(slash + 1).replace("+", "%2B").replaceAll("%(?![0-9A-Fa-f]{2})", "%25");
    return new RecordKey(name.substring(0, slash), URLDecoder.decode(id, StandardCharsets.UTF_8));
  }

  private static String encode(String id) {
    return URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }
}
