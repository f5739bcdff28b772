package io.registrar.admin.internal.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Page;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves {@code /records}: the counts by kind and, with {@code kind}, a page of its records. */
record RecordsResource(ReadSource source) implements Resource {
  private static final int BYTES_IN_A_PAGE = 1024;
  private static final int BYTES_OF_ONE = 64 * 1024;

  @Override
  public void install(Routes routes) {
    routes.get("/records", Permission.READ, this::show);
  }

  private void show(Context ctx) throws IOException {
    boolean paged = ctx.queryParam("kind") != null;
    Query query =
        Query.of(
            ctx,
            paged
                ? List.of("kind", "id", "search", "after", "before", "counted", "limit")
                : List.of("kind"));
    Optional<String> kind = query.selection().kind();
    int limit = query.count("limit", 1000, 50);
    int most = query.find("id").isPresent() ? BYTES_OF_ONE : BYTES_IN_A_PAGE;
    Registry registry = source.registry(ctx);
    Records records = registry.records();
    Optional<Page<RecordKey>> page =
        kind.filter(any -> Page.isAskedFor(query) && query.find("id").isEmpty())
            .map(
                one ->
                    Page.of(
                        matching(records, one, "", query),
                        RecordKey::id,
                        query.find("after"),
                        query.find("before"),
                        limit));
    List<RecordKey> keys =
        page.map(Page::items)
            .or(() -> kind.map(one -> find(records, one, query, limit + 1)))
            .orElse(List.of());
    JsonResponses.stream(
        ctx,
        json -> {
          json.writeNumberField("version", registry.version());
          json.writeNumberField("epoch", registry.epoch());
          json.writeObjectFieldStart("kinds");
          for (String each : records.kinds()) {
            json.writeNumberField(each, records.count(each));
          }
          json.writeEndObject();
          json.writeBooleanField("more", page.map(Page::hasMore).orElse(keys.size() > limit));
          if (page.isPresent()) {
            page.get().writePlace(json);
          }
          json.writeArrayFieldStart("records");
          for (RecordKey key : keys.subList(0, Math.min(limit, keys.size()))) {
            json.writeStartObject();
            json.writeStringField("id", key.id());
            Optional<byte[]> value = PrivateKinds.of(ctx).value(ctx, records, key);
            if (value.isPresent()) {
              write(json, value.get(), most);
            }
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  private static List<RecordKey> find(Records records, String kind, Query query, int limit) {
    Optional<RecordKey> one = query.find("id").map(id -> new RecordKey(kind, id));
    if (one.isPresent()) {
      return one.filter(key -> records.valueBytes(key) >= 0).stream().toList();
    }
    return matching(records, kind, query.find("after").orElse(""), query).limit(limit).toList();
  }

  private static Stream<RecordKey> matching(
      Records records, String kind, String after, Query query) {
    String search = query.find("search").orElse("").toLowerCase(Locale.ROOT);
    return records
        .keysAfter(kind, after)
        .filter(key -> search.isEmpty() || key.id().toLowerCase(Locale.ROOT).contains(search));
  }

  private static void write(JsonGenerator json, byte[] value, int most) throws IOException {
    json.writeNumberField("bytes", value.length);
    json.writeBinaryField("base64", Arrays.copyOf(value, Math.min(most, value.length)));
  }
}
