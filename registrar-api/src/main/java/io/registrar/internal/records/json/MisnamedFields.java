package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import io.registrar.internal.records.failure.LossyReadException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds a component that is absent while an unknown field has its name but for case and separators,
 * as after a change of the naming strategy. Such a record is unreadable.
 */
public final class MisnamedFields extends DeserializationProblemHandler {
  /** The unknown names that this thread has met, each with the declared name that it resembles. */
  private static final ThreadLocal<Map<String, String>> SUSPECTS =
      ThreadLocal.withInitial(HashMap::new);

  private static final ThreadLocal<Boolean> MET_UNKNOWN = ThreadLocal.withInitial(() -> false);

  /**
   * Each reader's names, by their letters. Listing them for each unknown field doubles a read's
   * cost.
   */
  private static final ThreadLocal<Map<JsonDeserializer<?>, Map<String, String>>> DECLARED =
      ThreadLocal.withInitial(WeakHashMap::new);

  /**
   * Jackson asks no handler about a class with {@code ignoreUnknown}, which all are to us anyway.
   */
  static void showUnknown(DeserializationConfig config, BeanDeserializerBuilder builder) {
    var handlers = config.getProblemHandlers();
    if (handlers != null && handlers.next() == null) { // a module's handler must not get them
      builder.setIgnoreUnknownProperties(false);
    }
  }

  /** Whether this decoding skips a field for which its class has no name or alias. */
  public static boolean meetsUnknownField(Runnable decoding) {
    MET_UNKNOWN.set(false);
    decoding.run();
    return MET_UNKNOWN.get();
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
    MET_UNKNOWN.set(true);
    if (reader != null) {
      Map<String, String> names = DECLARED.get().computeIfAbsent(reader, MisnamedFields::byLetters);
      String declared = names.get(letters(stored));
      if (declared != null) {
        SUSPECTS.get().put(stored, declared);
      }
    }
    return false;
  }

  /** Only the whole object shows whether the declared name is absent. */
  static void confirm(Map<String, String> suspects, JsonNode node) {
    suspects.forEach(
        (stored, declared) -> {
          if (node.hasNonNull(stored) && !node.has(declared)) {
            throw new LossyReadException(declared + " (stored as " + stored + ")");
          }
        });
    node.forEach(child -> confirm(suspects, child));
  }

  private static Map<String, String> byLetters(JsonDeserializer<?> reader) {
    Map<String, String> names = new HashMap<>();
    Collection<Object> known = reader.getKnownPropertyNames();
    if (known != null) {
      known.forEach(name -> names.put(letters(name.toString()), name.toString()));
    }
    return names;
  }

  private static String letters(String name) {
    char[] letters = name.toCharArray();
    int count = 0;
    for (char c : letters) {
      if (c != '_' && c != '-' && c != '.' && c != ' ') {
        letters[count++] = Character.toLowerCase(c);
      }
    }
    return new String(letters, 0, count);
  }
}
