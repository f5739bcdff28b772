package io.registrar.example.master.http;

import io.registrar.Outcome;
import io.registrar.record.RecordType;
import java.util.function.Function;

/**
 * What is answered to a change that was made, or that found all as it should be.
 *
 * @param status the HTTP status
 * @param content the fields of the answer
 */
record ChangeResponse(int status, JsonResponses.Content content) {
  /** A record as it is now, under its name. */
  static <V> ChangeResponse of(int status, String name, RecordType<V> type, V value) {
    // Before the answer's generator is open: a nested one cannot reuse the thread's buffers.
    byte[] encoded = type.codec().encode(value, null);
    return new ChangeResponse(
        status,
        json -> {
          json.writeFieldName(name);
          JsonResponses.writeRaw(json, encoded);
        });
  }

  /** The whole answer to an outcome: the version and the result, or the refusal. */
  static <R> ChangeResponse to(Outcome<R> outcome, Function<R, ChangeResponse> answer) {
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
