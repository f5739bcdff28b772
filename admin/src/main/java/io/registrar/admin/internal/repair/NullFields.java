package io.registrar.admin.internal.repair;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Explains a constructor's {@code NullPointerException}, which seldom names the field. */
final class NullFields {
  private static final int NAMED = 10;

  private NullFields() {}

  static String explain(byte[] json) {
    List<String> fields = new ArrayList<>();
    try (JsonParser parser = new JsonFactory().createParser(json)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.VALUE_NULL) {
          String pointer = parser.getParsingContext().pathAsPointer().toString();
          fields.add(
              pointer
                  .replaceFirst("/", "")
                  .replace('/', '.')
                  .replace("~1", "/")
                  .replace("~0", "~"));
        }
      }
    } catch (IOException e) {
      return "it is not valid JSON: " + Causes.message(e);
    }
    if (fields.isEmpty()) {
      return "a field that it needs is missing";
    }
    // The constructor may have missed another field, so the null is only the likely cause.
    String orMissing = ", or add a field that is missing";
    if (fields.size() == 1) {
      return "the field " + fields.get(0) + " is null; give it a value" + orMissing;
    }
    return "the fields "
        + String.join(", ", fields.subList(0, Math.min(NAMED, fields.size())))
        + (fields.size() > NAMED ? " and others" : "")
        + " are null; give them values"
        + orMissing;
  }
}
