package io.registrar.example.master.http;

import io.registrar.record.RecordType;

/**
 * What is answered to a change that was made, or that found all as it should be.
 *
 * @param status the HTTP status
 * @param content what follows the version in the answer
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
}
