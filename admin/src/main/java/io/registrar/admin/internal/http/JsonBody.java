package io.registrar.admin.internal.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JSON object in a request. Errors name the field and the expected and actual values. Unknown
 * fields are rejected.
 */
public final class JsonBody {
  private static final Pattern WEEKS = Pattern.compile("P([0-9]{1,9})W");

  private final JsonNode body;
  private final String path;

  private JsonBody(JsonNode body, String path, List<String> fields) {
    this.body = body;
    this.path = path;
    body.fieldNames()
        .forEachRemaining(
            name -> {
              if (!fields.contains(name)) {
                throw RequestException.malformed(
                    "unknown field '"
                        + path
                        + name
                        + "'; known fields: "
                        + String.join(", ", fields));
              }
            });
  }

  /**
   * Reads a body.
   *
   * @param fields the allowed field names
   */
  public static JsonBody parse(byte[] bytes, List<String> fields) {
    return new JsonBody(JsonDocument.parse(bytes, fields), "", fields);
  }

  /**
   * Wraps a parsed object.
   *
   * @param path the prefix of its field names in error messages
   */
  public static JsonBody of(JsonNode body, String path, List<String> fields) {
    return new JsonBody(body, path, fields);
  }

  /** Builds a value, and reports its validation errors as a malformed request. */
  public static <T> T valid(Supplier<T> factory) {
    try {
      return factory.get();
    } catch (IllegalArgumentException e) {
      throw RequestException.malformed(String.valueOf(e.getMessage()));
    }
  }

  public String text(String field) {
    return text(path + field, required(field));
  }

  public Optional<String> findText(String field) {
    return find(field).map(value -> text(path + field, value));
  }

  public int integer(String field, int min, int max) {
    JsonNode value = required(field);
    if (!isInteger(value) || value.doubleValue() < min || value.doubleValue() > max) {
      throw wrong(path + field, "a whole number from " + min + " to " + max, value);
    }
    return value.intValue();
  }

  /** A whole number of 0 or more. */
  public Optional<Long> findNonNegative(String field) {
    Optional<JsonNode> value = find(field);
    if (value.isPresent() && (!isInteger(value.get()) || value.get().doubleValue() < 0)) {
      throw wrong(path + field, "a whole number of 0 or more", value.get());
    }
    return value.map(JsonNode::longValue);
  }

  /** In JSON, 1, 1.0 and 1e0 are the same number. */
  private static boolean isInteger(JsonNode value) {
    return value.isNumber() && value.doubleValue() == Math.rint(value.doubleValue());
  }

  /** A number of 64 bits from {@link JsonDocument#parseExact}. Protobuf's JSON quotes these. */
  public long int64(String field) {
    JsonNode value = required(field);
    try {
      return value.isNumber()
          ? value.decimalValue().longValueExact()
          : Long.parseLong(value.asText());
    } catch (ArithmeticException | NumberFormatException e) {
      throw wrong(path + field, "a whole number of at most 64 bits", value);
    }
  }

  public boolean has(String field) {
    return body.has(field);
  }

  public double number(String field) {
    return amount(path + field, required(field));
  }

  /** Whether a field is present and true. */
  public boolean isTrue(String field) {
    Optional<JsonNode> value = find(field);
    if (value.isPresent() && !value.get().isBoolean()) {
      throw wrong(path + field, "true or false", value.get());
    }
    return value.isPresent() && value.get().booleanValue();
  }

  public Optional<Duration> findDuration(String field) {
    return find(field)
        .map(value -> time(field, "a duration such as PT1H30M", value, JsonBody::duration));
  }

  public Instant instant(String field) {
    if (time(field, "a time such as 2030-01-31T12:00:00Z", required(field), TimeText::parse)
        instanceof Instant instant) {
      return instant;
    }
    throw RequestException.malformed(
        "the offset is missing from the time in the field '"
            + path
            + field
            + "': add Z for UTC, or one such as +01:00; got "
            + JsonDocument.shown(required(field)));
  }

  public Map<String, String> texts(String field) {
    return map(field, JsonBody::text);
  }

  public Map<String, Double> amounts(String field) {
    return map(field, JsonBody::amount);
  }

  /** A list of strings; empty if the field is absent. */
  public List<String> textList(String field) {
    return find(field).map(list -> elements(field, list, JsonBody::text)).orElse(List.of());
  }

  /** A list of objects. */
  public List<JsonBody> objects(String field, List<String> fields) {
    return elements(field, required(field), (name, node) -> object(name, node, fields));
  }

  /** A nested object. */
  public JsonBody object(String field, List<String> fields) {
    return object(path + field, required(field), fields);
  }

  private Optional<JsonNode> find(String field) {
    return Optional.ofNullable(body.get(field));
  }

  private JsonNode required(String field) {
    return find(field)
        .orElseThrow(
            () -> RequestException.malformed("the field '" + path + field + "' is missing"));
  }

  private <V> Map<String, V> map(String field, BiFunction<String, JsonNode, V> reader) {
    Map<String, V> values = new LinkedHashMap<>();
    Optional<JsonNode> map = find(field);
    if (map.isPresent() && !map.get().isObject()) {
      throw wrong(path + field, "an object", map.get());
    }
    map.ifPresent(
        entries ->
            entries
                .properties()
                .forEach(
                    entry ->
                        values.put(
                            entry.getKey(),
                            reader.apply(path + field + "." + entry.getKey(), entry.getValue()))));
    return values;
  }

  private <V> List<V> elements(
      String field, JsonNode list, BiFunction<String, JsonNode, V> reader) {
    if (!list.isArray()) {
      throw wrong(path + field, "a list", list);
    }
    List<V> values = new ArrayList<>(list.size());
    for (int i = 0; i < list.size(); i++) {
      values.add(reader.apply(path + field + "[" + i + "]", list.get(i)));
    }
    return values;
  }

  private <T> T time(String field, String form, JsonNode value, Function<String, T> reader) {
    String text = text(path + field, value);
    try {
      return reader.apply(text);
    } catch (DateTimeException e) {
      throw wrong(path + field, form, value);
    }
  }

  /** Parses an ISO 8601 duration, except for years and months, whose length varies. */
  private static Duration duration(String text) {
    Matcher weeks = WEEKS.matcher(text);
    return weeks.matches()
        ? Duration.ofDays(7 * Long.parseLong(weeks.group(1)))
        : Duration.parse(text);
  }

  private static JsonBody object(String name, JsonNode value, List<String> fields) {
    if (!value.isObject()) {
      throw wrong(name, "an object with " + String.join(", ", fields), value);
    }
    return new JsonBody(value, name + ".", fields);
  }

  private static String text(String name, JsonNode value) {
    if (!value.isTextual()) {
      throw wrong(name, "a string", value);
    }
    return value.textValue();
  }

  private static double amount(String name, JsonNode value) {
    if (!value.isNumber()) {
      throw wrong(name, "a number", value);
    }
    return value.doubleValue();
  }

  private static RequestException wrong(String name, String expected, JsonNode got) {
    return RequestException.malformed(
        "the field '" + name + "' must be " + expected + "; got " + JsonDocument.shown(got));
  }
}
