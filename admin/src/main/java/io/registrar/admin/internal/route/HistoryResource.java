package io.registrar.admin.internal.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Page;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RecordId;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.internal.registrar.audit.AuditRing;
import io.registrar.internal.tools.inspect.HistoryFilter;
import io.registrar.record.Agent;
import io.registrar.record.AuditEntry;
import io.registrar.record.Registry;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Serves the audit history, oldest first: {@code /history}, with the conditions of a {@link
 * HistoryFilter}. {@code latest=N} selects the last N entries, or the N next to the number that
 * {@code before} or {@code after} gives.
 */
record HistoryResource(ReadSource readSource) implements Resource {
  private static final List<String> PARAMETERS =
      List.of("agent", "kind", "id", "caller", "since", "until", "latest", "before", "after");

  @Override
  public void install(Routes routes) {
    routes.get("/history", Permission.READ, this::show);
  }

  private void show(Context ctx) throws IOException {
    Query query = Query.of(ctx, PARAMETERS);
    Optional<String> agent = query.find("agent").map(RecordId::wellFormed);
    HistoryFilter filter =
        new HistoryFilter(
            query.find("kind"),
            query.find("id"),
            query.find("caller"),
            time(query, "since"),
            time(query, "until"));
    Optional<String> after = sequence(query, "after");
    Optional<String> before =
        sequence(query, "before").or(() -> Optional.of("").filter(end -> after.isEmpty()));
    int latest = query.count("latest", Integer.MAX_VALUE, Integer.MAX_VALUE);
    Registry registry = readSource.registry(ctx);
    List<AuditEntry> all = AuditEntry.history(registry).toList();
    Stream<AuditEntry> found =
        all.stream()
            .filter(filter)
            .filter(entry -> agent.isEmpty() || entry.concerns(Agent.TYPE, agent.get()));
    Page<AuditEntry> page =
        Page.of(found, entry -> AuditEntry.idOf(entry.sequence()), after, before, latest);
    JsonResponses.stream(
        ctx,
        json -> {
          json.writeNumberField("version", registry.version());
          page.writePlace(json);
          JsonResponses.writeAll(
              json,
              "entries",
              AuditEntry.TYPE.codec(),
              page.items().stream().map(entry -> PrivateKinds.of(ctx).entry(ctx, entry)));
          if (query.find("latest").isPresent()) {
            write(json, "existing", existing(registry, page.items()));
            write(
                json,
                "kinds",
                all.stream().map(AuditEntry::subjectKind).distinct().sorted().toList());
          }
        });
  }

  private static void write(JsonGenerator json, String field, Collection<String> texts)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }

  /** The subjects that are records now, as {@code KIND/ID}. */
  private static Set<String> existing(Registry registry, List<AuditEntry> entries) {
    Set<String> existing = new LinkedHashSet<>();
    for (AuditEntry entry : entries) {
      entry.subjects().stream()
          .filter(id -> AuditRing.exists(registry.records(), entry.subjectKind(), id))
          .forEach(id -> existing.add(entry.subjectKind() + "/" + id));
    }
    return existing;
  }

  private static Optional<Instant> time(Query query, String name) {
    return query.find(name).map(text -> JsonBody.valid(() -> HistoryFilter.time(text)));
  }

  private static Optional<String> sequence(Query query, String name) {
    return query
        .find(name)
        .map(
            text -> {
              if (!text.matches("[0-9]{1,18}")) {
                throw RequestException.malformed(
                    "the parameter '" + name + "' must be an entry's sequence; got '" + text + "'");
              }
              return AuditEntry.idOf(Long.parseLong(text));
            });
  }
}
