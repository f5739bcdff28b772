package io.registrar.admin.internal.repair;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.registrar.record.Digest;
import io.registrar.record.Records;
import io.registrar.spi.Limits;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The records of one kind that this master cannot read, or has no type for.
 *
 * @param first as many of them as one operation can set aside
 * @param cause why the first one fails
 */
record UnreadableOfKind(int count, List<StoredRecord> first, Optional<String> cause) {
  /** Left in an operation for its entries in the history, and for what the leader adds. */
  private static final int SPARE_BYTES = 128 * 1024;

  private static final int SPARE_KEYS = 100;

  /** So that the ids fit into a request, even if JSON escapes each character. */
  private static final int MAX_IDS_BYTES = 200 * 1024;

  static UnreadableOfKind among(Records records, String kind, StoredForms forms, Limits limits) {
    List<StoredRecord> all =
        records
            .stored(kind)
            .filter(it -> forms.of(it.key()).obstacle(it.value()).isPresent())
            .toList();
    return new UnreadableOfKind(
        all.size(),
        fitting(all, limits),
        all.stream().findFirst().flatMap(it -> forms.of(it.key()).obstacle(it.value())));
  }

  /**
   * A move changes the record's key, its new one and that of a spare copy, and the stamps of those
   * two. A stamp's value repeats the id, which JSON may escape.
   */
  private static List<StoredRecord> fitting(List<StoredRecord> all, Limits limits) {
    List<StoredRecord> first = new ArrayList<>();
    long bytes = SPARE_BYTES;
    long idBytes = 0;
    for (StoredRecord next : all) {
      int id = next.key().id().getBytes(StandardCharsets.UTF_8).length;
      idBytes += id + 1;
      int escaped = JsonStringEncoder.getInstance().quoteAsUTF8(next.key().id()).length;
      bytes += next.value().length + escaped + 6L * (next.key().kind().length() + id + 128);
      boolean full =
          bytes > limits.maxBatchBytes()
              || idBytes > MAX_IDS_BYTES
              || 5L * first.size() + SPARE_KEYS > limits.maxBatchKeys();
      if (full && !first.isEmpty()) {
        break;
      }
      first.add(next);
    }
    return first;
  }

  void writeTo(JsonGenerator json) throws IOException {
    json.writeNumberField("count", count);
    if (cause.isPresent()) {
      json.writeStringField("cause", cause.get());
    }
    Digest digest = Digest.EMPTY;
    json.writeArrayFieldStart("ids");
    for (StoredRecord each : first) {
      json.writeString(each.key().id());
      digest = digest.plus(Digest.of(each.key(), each.value()));
    }
    json.writeEndArray();
    json.writeStringField("digest", digest.hex());
  }
}
