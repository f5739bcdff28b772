package io.registrar.server.master.http;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Optimistic concurrency control. A version given in the body must equal the registry's, and the
 * affected records must not change before the operation runs.
 *
 * @param number empty if the body has no version, which makes the write unconditional
 */
record SeenVersion(Optional<Long> number) {
  private static final String FIELD = "version";

  /** The metadata fields of a response. */
  private static final List<String> METADATA = List.of(FIELD, "ageMillis");

  /** The given fields plus the metadata fields. */
  static List<String> withMetadata(String... fields) {
    List<String> all = new ArrayList<>(List.of(fields));
    all.addAll(METADATA);
    return all;
  }

  static SeenVersion in(JsonBody body) {
    return new SeenVersion(body.findNonNegative(FIELD));
  }

  /** Wraps the operation so that it is refused if the record has changed. */
  <R> Operation<R> unchanged(Registry now, RecordType<?> type, String id, Operation<R> operation) {
    return checked(
        now,
        edit -> edit.get(type, id).equals(now.get(type, id)),
        type + " '" + id + "'",
        operation);
  }

  /** Wraps the operation so that it is refused if any record of the type has changed. */
  <R> Operation<R> unchanged(Registry now, RecordType<?> type, Operation<R> operation) {
    return checked(
        now,
        edit -> edit.all(type).toList().equals(now.all(type).toList()),
        type + " records",
        operation);
  }

  private <R> Operation<R> checked(
      Registry now, Operation<Boolean> same, String what, Operation<R> operation) {
    if (number.isEmpty()) {
      return operation;
    }
    if (number.get() != now.version()) {
      throw new RequestException(
          409,
          "the body has version "
              + number.get()
              + ", but the registry is at "
              + now.version()
              + "; read again, or leave 'version' out to write unconditionally");
    }
    return edit -> {
      if (!same.perform(edit)) {
        throw new Refusal(
            Refusal.Cause.CONFLICT,
            "the "
                + what
                + " changed concurrently, after version "
                + number.get()
                + "; read again");
      }
      return operation.perform(edit);
    };
  }
}
