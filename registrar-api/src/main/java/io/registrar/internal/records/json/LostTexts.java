package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * For {@link OverlookedParts}: the names and scalars that a value has more often as it is stored
 * than as its class writes it again. A fallback that keeps the stored text overlooks nothing.
 */
final class LostTexts {
  private final Map<String, Integer> surplus = new HashMap<>();

  LostTexts(ObjectMapper mapper, byte[] stored, byte[] rewritten) throws IOException {
    count(mapper, stored, 1);
    count(mapper, rewritten, -1);
  }

  private void count(ObjectMapper mapper, byte[] bytes, int each) throws IOException {
    try (JsonParser json = mapper.createParser(bytes)) {
      while (json.nextToken() != null) {
        surplus.merge(json.getText(), each, Integer::sum);
      }
    }
  }

  ObjectReader shownTo(ObjectReader reader) {
    return reader.withAttribute(LostTexts.class, this);
  }

  /** True also in a read that a deserializer has begun by itself, where nobody knows. */
  static boolean has(DatabindContext context, String text) {
    return !(context.getAttribute(LostTexts.class) instanceof LostTexts lost)
        || lost.surplus.getOrDefault(text, 0) > 0;
  }
}
