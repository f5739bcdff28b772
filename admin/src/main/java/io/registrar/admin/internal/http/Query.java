package io.registrar.admin.internal.http;

import io.javalin.http.Context;
import io.registrar.snapshot.Selection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A request's query parameters. Unknown and duplicate parameters are rejected. */
public final class Query {
  private static final Pattern DIGITS = Pattern.compile("[0-9]{1,18}");

  private final Map<String, String> values;

  private Query(Map<String, String> values) {
    this.values = values;
  }

  /**
   * Reads the parameters of a request.
   *
   * @param known the allowed parameter names
   */
  public static Query of(Context ctx, List<String> known) {
    return read(ctx, name -> requireKnown(name, known));
  }

  /** Reads them before the route does, which knows the allowed names. */
  static Query unchecked(Context ctx) {
    return read(ctx, name -> {});
  }

  private static void requireKnown(String name, List<String> known) {
    if (!known.contains(name)) {
      throw RequestException.malformed(
          "unknown parameter '"
              + name
              + "'; "
              + (known.isEmpty()
                  ? "this route takes none"
                  : "known parameters: " + String.join(", ", known)));
    }
  }

  private static Query read(Context ctx, Consumer<String> checkName) {
    Map<String, String> values = new HashMap<>();
    String raw = ctx.req().getQueryString();
    if (raw != null && !raw.isEmpty()) {
      for (String pair : raw.split("&", -1)) {
        int equals = pair.indexOf('=');
        String name = PercentText.ofQuery(equals < 0 ? pair : pair.substring(0, equals));
        checkName.accept(name);
        String value = equals < 0 ? "" : PercentText.ofQuery(pair.substring(equals + 1));
        if (values.put(name, value) != null) {
          throw RequestException.malformed("the parameter '" + name + "' is given twice");
        }
      }
    }
    return new Query(values);
  }

  public Optional<String> find(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** The records that {@code kind} and {@code id} select. */
  public Selection selection() {
    return JsonBody.valid(() -> new Selection(find("kind"), find("id")));
  }

  /** A switch, which is off by default. */
  public boolean isTrue(String name) {
    String text = values.getOrDefault(name, "false");
    if (!text.equals("true") && !text.equals("false")) {
      throw RequestException.malformed(
          "the parameter '" + name + "' must be true or false; got '" + text + "'");
    }
    return text.equals("true");
  }

  /** An optional non-negative integer. */
  public OptionalInt findNonNegative(String name) {
    String text = values.get(name);
    return text == null
        ? OptionalInt.empty()
        : OptionalInt.of(number("the parameter '" + name + "'", text, 0, Integer.MAX_VALUE));
  }

  /** A whole number from 1 to {@code max}. */
  public int count(String name, int max, int defaultValue) {
    String text = values.get(name);
    if (text == null) {
      return defaultValue;
    }
    return count("the parameter '" + name + "'", text, max);
  }

  /**
   * A whole number from 1 to {@code max} in decimal digits.
   *
   * @param what describes the value in the error message
   */
  public static int count(String what, String text, int max) {
    return number(what, text, 1, max);
  }

  private static int number(String what, String text, int min, int max) {
    if (DIGITS.matcher(text).matches()) {
      long number = Long.parseLong(text);
      if (number >= min && number <= max) {
        return (int) number;
      }
    }
    throw RequestException.malformed(
        what + " must be a whole number from " + min + " to " + max + "; got '" + text + "'");
  }
}
