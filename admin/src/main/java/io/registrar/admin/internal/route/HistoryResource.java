package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RecordId;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.record.Agent;
import io.registrar.record.AuditEntry;
import io.registrar.record.Registry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves the audit history, oldest first: {@code /history}. {@code agent=ID} selects one agent, and
 * {@code latest=N} the last N entries.
 */
record HistoryResource(ReadSource readSource) implements Resource {
  @Override
  public void install(Routes routes) {
    routes.get("/history", Permission.READ, this::show);
  }

  private void show(Context ctx) throws IOException {
    Query query = Query.of(ctx, List.of("agent", "latest"));
    Optional<String> agent = query.find("agent").map(RecordId::wellFormed);
    int latest = query.count("latest", Integer.MAX_VALUE, Integer.MAX_VALUE);
    Registry registry = readSource.registry(ctx);
    List<AuditEntry> found =
        AuditEntry.history(registry)
            .filter(entry -> agent.isEmpty() || isAbout(entry, agent.get()))
            .toList();
    Stream<AuditEntry> entries =
        found.stream()
            .skip(Math.max(0, found.size() - latest))
            .map(entry -> PrivateKinds.of(ctx).entry(ctx, entry));
    JsonResponses.stream(
        ctx,
        json -> {
          json.writeNumberField("version", registry.version());
          JsonResponses.writeAll(json, "entries", AuditEntry.TYPE.codec(), entries);
        });
  }

  private static boolean isAbout(AuditEntry entry, String agent) {
    return entry.concerns(Agent.TYPE, agent);
  }
}
