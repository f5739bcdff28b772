package io.registrar.admin.internal.http;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;

/** Parses a request body as one JSON value, rejecting duplicate fields and trailing content. */
public final class JsonDocument {
  private static final int MAX_QUOTED_LENGTH = 60;
  private static final String DUPLICATE_FIELD = "Duplicate field";

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  private JsonDocument() {}

  /**
   * Reads an object.
   *
   * @param fields the allowed field names, for the error message
   */
  public static JsonNode parse(byte[] bytes, List<String> fields) {
    return requireObject(parseAny(bytes), fields);
  }

  /** Reads an object without rounding a number that has a fraction or an exponent. */
  public static JsonNode parseExact(byte[] bytes, List<String> fields) {
    try {
      return requireObject(
          read(JSON.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS), bytes), fields);
    } catch (NumberFormatException e) {
      throw RequestException.malformed("the body has a number whose exponent is out of range");
    }
  }

  /** Reads a value of any type. */
  public static JsonNode parseAny(byte[] bytes) {
    return read(JSON.reader(), bytes);
  }

  private static JsonNode read(ObjectReader reader, byte[] bytes) {
    try {
      // A factory remembers names, and those of one body must not get another refused.
      return reader.with(JSON.getFactory().copy()).readTree(bytes);
    } catch (JsonProcessingException e) {
      throw RequestException.malformed(explain(e));
    } catch (IOException e) {
      throw RequestException.malformed("the body is not valid JSON in UTF-8");
    }
  }

  public static JsonNode requireObject(JsonNode node, List<String> fields) {
    if (!node.isObject()) {
      throw RequestException.malformed(
          "the body must be a JSON object with "
              + String.join(", ", fields)
              + "; got "
              + shown(node));
    }
    return node;
  }

  /** Replaces Jackson's messages, which refer to its features and classes. */
  private static String explain(JsonProcessingException e) {
    if (e instanceof StreamConstraintsException) {
      StreamReadConstraints limits = StreamReadConstraints.defaults();
      return "the body exceeds the parser's limits: nested more than "
          + limits.getMaxNestingDepth()
          + " deep, or with a number of more than "
          + limits.getMaxNumberLength()
          + " digits or a name of more than "
          + limits.getMaxNameLength()
          + " characters, or with hundreds of names that have the same hash";
    }
    String why =
        e instanceof JsonEOFException
            ? "it ends too early"
            : e instanceof MismatchedInputException
                ? "trailing content"
                : String.valueOf(e.getOriginalMessage()).startsWith(DUPLICATE_FIELD)
                    ? e.getOriginalMessage()
                    : "unexpected input";
    JsonLocation location = e.getLocation();
    return "the body is not valid JSON: "
        + why
        + (location == null
            ? ""
            : " at line " + location.getLineNr() + ", column " + location.getColumnNr());
  }

  /** Formats a value for an error message, truncated if long. */
  public static String shown(JsonNode node) {
    if (node.isMissingNode()) {
      return "nothing";
    }
    String json = node.toString();
    return json.length() <= MAX_QUOTED_LENGTH ? json : json.substring(0, MAX_QUOTED_LENGTH) + "...";
  }
}
