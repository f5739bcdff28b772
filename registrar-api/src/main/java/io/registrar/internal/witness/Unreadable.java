package io.registrar.internal.witness;

import com.fasterxml.jackson.databind.JsonMappingException;
import io.registrar.record.UnreadableRecordsException;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records that this program cannot decode. Its texts go to logs, probes and pages, so they quote no
 * value, and no message of a parser or a constructor, which might.
 *
 * @param keys sorted, and never empty
 * @param cause why one of them fails
 * @param version of the registry in which they were found
 */
public record Unreadable(List<RecordKey> keys, String cause, long version) {
  private static final int NAMED = 10;
  private static final List<String> NOT_THE_APPLICATION =
      List.of("java.", "jdk.", "sun.", "com.fasterxml.", "io.registrar.record.");

  public static UnfitRegistryException refusal(UnreadableRecordsException found, long version) {
    return new UnfitRegistryException(new Unreadable(found.keys(), causeOf(found), version), found);
  }

  /** Names the records, the cause and the commands that help. */
  public String explanation() {
    String named =
        keys.stream().limit(NAMED).map(RecordKey::toString).collect(Collectors.joining(", "));
    String what =
        keys.size() == 1
            ? "the record " + named + " cannot be read by this program (" + cause + ")"
            : keys.size()
                + " records cannot be read by this program (one for "
                + cause
                + "): "
                + named
                + (keys.size() > NAMED ? ", ..." : "");
    return what
        + "; use the program that wrote it, or see it with 'registrar get', and repair it with"
        + " 'registrar put' or 'registrar set-aside'";
  }

  /** The innermost exception's class, the field that was being read, and who threw it. */
  public static String causeOf(Throwable failure) {
    Throwable innermost = failure;
    String field = "";
    for (Throwable each = failure; each != null; each = each.getCause()) {
      innermost = each;
      if (each instanceof JsonMappingException json && field.isEmpty()) {
        field = json.getPath().stream().map(Unreadable::nameOf).collect(Collectors.joining("."));
      }
    }
    String thrower =
        Stream.of(innermost.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().startsWith("io.registrar.record."))
            .filter(
                frame -> NOT_THE_APPLICATION.stream().noneMatch(frame.getClassName()::startsWith))
            .findFirst()
            .map(frame -> " in " + frame)
            .orElse("");
    return innermost.getClass().getSimpleName()
        + (field.isEmpty() ? "" : " at the field " + field)
        + thrower;
  }

  /** A map's key is part of the value. */
  private static String nameOf(JsonMappingException.Reference step) {
    Object owner = step.getFrom();
    Class<?> type =
        owner instanceof Class<?> named ? named : owner == null ? Object.class : owner.getClass();
    return type.isRecord() && step.getFieldName() != null ? step.getFieldName() : "*";
  }
}
