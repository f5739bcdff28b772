package io.registrar.record.internal.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import io.registrar.internal.Causes;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes why Jackson has failed during a put. A refusal reaches clients and logs, so these texts
 * quote no value: no key of a map, and no message of a parser or of the application's code.
 */
public final class Failures {
  private static final int MOST_FIELDS = 8;

  private Failures() {}

  static String ofWriting(IOException failure) {
    Throwable root = root(failure);
    return fields(failure)
        + (root instanceof JsonProcessingException e ? e.getOriginalMessage() : thrown(root));
  }

  static String ofReading(IOException failure) {
    Throwable root = root(failure);
    if (root instanceof StreamConstraintsException limit) {
      return fields(failure) + limit.getOriginalMessage();
    }
    return fields(failure)
        + (root instanceof JsonProcessingException
            ? "Jackson cannot read it (" + root.getClass().getSimpleName() + ")"
            : thrown(root));
  }

  /** The exception's class and place, or its message if this package has written that. */
  public static String thrown(Throwable failure) {
    Optional<StackTraceElement> place =
        Stream.of(failure.getStackTrace())
            .filter(it -> it.getModuleName() == null || !it.getModuleName().startsWith("java."))
            .findFirst();
    boolean ours =
        failure.getStackTrace().length > 0
            && failure
                .getStackTrace()[0]
                .getClassName()
                .startsWith(Failures.class.getPackageName());
    return ours
        ? String.valueOf(failure.getMessage())
        : failure.getClass().getSimpleName() + place.map(it -> " in " + it).orElse("");
  }

  private static Throwable root(Throwable failure) {
    return Causes.find(failure, Throwable.class).orElse(failure);
  }

  private static String fields(IOException failure) {
    String path =
        failure instanceof JsonMappingException e
            ? e.getPath().stream()
                .filter(step -> step.getFieldName() != null && !(step.getFrom() instanceof Map))
                .map(JsonMappingException.Reference::getFieldName)
                .limit(MOST_FIELDS)
                .collect(Collectors.joining("."))
            : "";
    return path.isEmpty() ? "" : "the field '" + path + "': ";
  }
}
