package io.registrar.admin.internal.repair;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.RegistrarOptions;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.record.Migration;
import io.registrar.record.MigrationMark;
import io.registrar.record.MigrationNote;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Serves {@code /put-back/convert}, which applies the leader's migrations to records of a backup.
 * It shows no stored record and changes none, so a dry run can use it where repairs are refused.
 */
record PutBackConversion(ServedRegistry served) {
  void answer(Context ctx) {
    int present = MigrationMark.in(Changes.registrar(served).registry().records()).done();
    Query.of(ctx, List.of());
    JsonBody body =
        JsonBody.parse(RequestBody.read(ctx), List.of("from", "to", "kinds", "records"));
    List<String> kinds = body.textList("kinds");
    List<StoredRecord> sent =
        body.objects("records", List.of("kind", "id", "base64")).stream()
            .map(it -> JsonBody.valid(() -> recordOf(it)))
            .toList();
    // A migration may add a secret of the program's to what it makes of a private kind.
    Set<String> named = new HashSet<>(kinds);
    sent.forEach(it -> named.add(it.key().kind()));
    PrivateKinds.of(ctx).admitKinds(ctx, named);
    int to = body.integer("to", 0, Integer.MAX_VALUE);
    int from = body.integer("from", 0, to);
    requireMigrations(from, to, present);
    RegistrarOptions program = served.elector().orElseThrow().placement().options();
    Set<String> sources = sources(program, kinds, from);
    List<StoredRecord> results = new ArrayList<>();
    sent.forEach(it -> results.addAll(converted(it, from)));
    JsonResponses.send(
        ctx,
        200,
        json -> {
          writeTexts(json, "sources", List.copyOf(sources));
          writeMigrations(json, program.migrations());
          writeRecords(json, results);
        });
  }

  private static StoredRecord recordOf(JsonBody sent) {
    RecordKey key = new RecordKey(sent.text("kind"), sent.text("id"));
    return new StoredRecord(key, Base64.getDecoder().decode(sent.text("base64")));
  }

  private void requireMigrations(int from, int to, int present) {
    if (to != present) {
      throw conflict(
          "the registry has had migration " + present + ", not " + to + "; repeat the command");
    }
    if (from < to && !served.migrator().former().leadsFrom(from, to)) {
      throw conflict(
          "the backup needs migration "
              + (from + 1)
              + ", which the leader's program no longer has; restore the backup elsewhere, let a"
              + " version with that migration lead it, and save it again");
    }
  }

  /** The converted kinds among these, and those that lead to them. */
  private static Set<String> sources(RegistrarOptions program, List<String> kinds, int after) {
    Set<String> wanted = new HashSet<>(kinds);
    Set<String> sources = new TreeSet<>();
    for (int i = program.migrations().size() - 1; i >= 0; i--) {
      Migration migration = program.migrations().get(i);
      if (migration.number() <= after) {
        break;
      }
      for (String step : MigrationNote.of(migration).get(0).steps()) {
        String from = step.substring(0, step.indexOf('>'));
        String into = step.substring(from.length() + 1);
        if (kinds.contains(from)
            && program.types().stream().noneMatch(type -> type.kind().equals(from))) {
          throw conflict(
              into.isEmpty()
                  ? migration + " has dropped the kind '" + from + "'; leave it out"
                  : "%s has made '%s' of the kind '%s'; select by today's kinds and ids"
                      .formatted(migration, into, from));
        }
        if (wanted.contains(from) || wanted.contains(into)) {
          sources.add(from);
        }
      }
      wanted.addAll(sources);
    }
    return sources;
  }

  private List<StoredRecord> converted(StoredRecord former, int after) {
    try {
      return served.migrator().former().converted(former, after);
    } catch (IllegalArgumentException e) {
      throw conflict(
          "the backup's record "
              + e.getMessage()
              + "; take another backup, or restore this one elsewhere, repair the record there,"
              + " and save it again");
    }
  }

  private static RequestException conflict(String why) {
    return RequestException.plain(409, why);
  }

  private static void writeMigrations(JsonGenerator json, List<Migration> migrations)
      throws IOException {
    json.writeArrayFieldStart("migrations");
    for (Migration migration : migrations) {
      List<MigrationNote> notes = MigrationNote.of(migration);
      json.writeStartObject();
      json.writeNumberField("number", migration.number());
      json.writeStringField("words", notes.get(0).words());
      writeTexts(json, "seals", notes.stream().map(MigrationNote::seal).toList());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeRecords(JsonGenerator json, List<StoredRecord> records)
      throws IOException {
    json.writeArrayFieldStart("records");
    for (StoredRecord record : records) {
      json.writeStartObject();
      json.writeStringField("kind", record.key().kind());
      json.writeStringField("id", record.key().id());
      json.writeBinaryField("base64", record.value());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeTexts(JsonGenerator json, String name, List<String> texts)
      throws IOException {
    json.writeFieldName(name);
    json.writeArray(texts.toArray(String[]::new), 0, texts.size());
  }
}
