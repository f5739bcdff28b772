package io.registrar.admin.internal.http;

import io.registrar.Outcome;
import io.registrar.record.RecordType;
import java.util.function.Function;

/**
 * The response to a change request.
 *
 * @param status the HTTP status
 * @param content the fields of the response
 */
public record ChangeResponse(int status, JsonResponses.Content content) {
  /** A response with the record's current value in the named field. */
  public static <V> ChangeResponse of(int status, String name, RecordType<V> type, V value) {
    // Encode before the response's generator opens: a nested one cannot reuse the thread's buffers.
    byte[] encoded = type.codec().encode(value, null);
    return new ChangeResponse(
        status,
        json -> {
          json.writeFieldName(name);
          JsonResponses.writeRaw(json, encoded);
        });
  }

  /** The complete response to an outcome: the version and the result, or the refusal. */
  public static <R> ChangeResponse to(Outcome<R> outcome, Function<R, ChangeResponse> answer) {
    if (outcome instanceof Outcome.Applied<R> applied) {
      return answer.apply(applied.result()).at(applied.version());
    }
    if (outcome instanceof Outcome.Unchanged<R> unchanged) {
      return answer.apply(unchanged.result()).at(unchanged.version());
    }
    Outcome.Refused<R> refused = (Outcome.Refused<R>) outcome;
    return new ChangeResponse(
        ErrorMapper.status(refused.cause()),
        json -> json.writeStringField("error", refused.reason()));
  }

  private ChangeResponse at(long version) {
    return new ChangeResponse(
        status,
        json -> {
          json.writeNumberField("version", version);
          content.writeTo(json);
        });
  }
}
