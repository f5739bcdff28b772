package io.registrar.record.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import io.registrar.internal.LostFields;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notes a component that is absent while an unknown field has its name but for case and separators,
 * as after a change of the naming strategy. It changes no result.
 */
final class MisnamedFields extends DeserializationProblemHandler {
  /** The unknown names that this thread has met, each with the declared name that it resembles. */
  private static final ThreadLocal<Map<String, String>> SUSPECTS =
      ThreadLocal.withInitial(HashMap::new);

  /**
   * Jackson asks no handler about a class with {@code ignoreUnknown}, which all are to us anyway.
   */
  static void showUnknown(DeserializationConfig config, BeanDeserializerBuilder builder) {
    var handlers = config.getProblemHandlers();
    if (handlers != null && handlers.next() == null) { // a module's handler must not get them
      builder.setIgnoreUnknownProperties(false);
    }
  }

  /** An empty map, which receives the suspects as this thread decodes. */
  static Map<String, String> begin() {
    Map<String, String> suspects = SUSPECTS.get();
    suspects.clear();
    return suspects;
  }

  @Override
  public boolean handleUnknownProperty(
      DeserializationContext context,
      JsonParser json,
      @Nullable JsonDeserializer<?> reader,
      Object bean,
      String stored) {
    Collection<Object> known = reader == null ? null : reader.getKnownPropertyNames();
    if (known != null) {
      for (Object declared : known) {
        if (resemble(declared.toString(), stored)) {
          SUSPECTS.get().put(stored, declared.toString());
        }
      }
    }
    return false;
  }

  /** Only the whole object shows whether the declared name is absent. */
  static void confirm(Map<String, String> suspects, JsonNode node) {
    suspects.forEach(
        (stored, declared) -> {
          if (node.hasNonNull(stored) && !node.has(declared)) {
            LostFields.add(declared + " (stored as " + stored + ")");
          }
        });
    node.forEach(child -> confirm(suspects, child));
  }

  /** Runs for each pair of an unknown and a declared name, so it ends at the first difference. */
  private static boolean resemble(String one, String other) {
    int i = skipSeparators(one, 0);
    int j = skipSeparators(other, 0);
    while (i < one.length() && j < other.length()) {
      if (Character.toLowerCase(one.charAt(i)) != Character.toLowerCase(other.charAt(j))) {
        return false;
      }
      i = skipSeparators(one, i + 1);
      j = skipSeparators(other, j + 1);
    }
    return i == one.length() && j == other.length();
  }

  private static int skipSeparators(String name, int from) {
    int at = from;
    while (at < name.length() && isSeparator(name.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isSeparator(char c) {
    return c == '_' || c == '-' || c == '.' || c == ' ';
  }
}
