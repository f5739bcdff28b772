package io.registrar.server.master.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Page;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RecordId;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.record.Agent;
import io.registrar.record.Registry;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Lists agents by id, one page at a time, filtered by an {@link AgentFilter}: {@code
 * /agents?state=&after=&limit=}. With {@code skip=N} the first N are omitted, and {@code matching}
 * gives the total. With {@code counted} or {@code before}, the answer is a {@link Page}.
 */
record AgentListResource(ReadSource readSource) implements Resource {
  private static final int DEFAULT_LIMIT = 1_000;
  private static final int MAX_LIMIT = 10_000;
  private static final List<String> PARAMETERS =
      Stream.concat(
              AgentFilter.PARAMETERS.stream(),
              Stream.of("after", "before", "counted", "limit", "skip"))
          .toList();

  @Inject
  AgentListResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/agents", Permission.READ, this::list);
  }

  private void list(Context ctx) throws IOException {
    Query query = Query.of(ctx, PARAMETERS);
    AgentFilter filter = AgentFilter.read(query);
    Optional<String> after = query.find("after").map(RecordId::wellFormed);
    int limit = query.count("limit", MAX_LIMIT, DEFAULT_LIMIT);
    OptionalInt skip = query.findNonNegative("skip");
    Registry registry = readSource.registry(ctx);
    if (Page.isAskedFor(query)) {
      if (skip.isPresent()) {
        throw RequestException.malformed("'skip' does not go with 'counted' or 'before'");
      }
      Stream<String> ids = filter.select(registry.records(), "");
      send(ctx, registry, Page.of(ids, id -> id, after, query.find("before"), limit));
      return;
    }
    Iterator<String> matching = filter.select(registry.records(), after.orElse("")).iterator();
    JsonResponses.stream(
        ctx,
        json -> {
          int skipped = 0;
          for (; skipped < skip.orElse(0) && matching.hasNext(); skipped++) {
            matching.next();
          }
          int shown = writePage(json, registry, matching, limit);
          if (skip.isPresent()) {
            boolean all = filter.matchesAll() && after.isEmpty();
            json.writeNumberField(
                "matching", all ? registry.count(Agent.TYPE) : skipped + shown + count(matching));
          }
        });
  }

  private static void send(Context ctx, Registry registry, Page<String> page) throws IOException {
    JsonResponses.stream(
        ctx,
        json -> {
          writePage(json, registry, page.items().iterator(), page.items().size());
          page.writePlace(json);
          if (page.hasMore() && !page.items().isEmpty()) {
            json.writeStringField("next", page.items().get(page.items().size() - 1));
          }
        });
  }

  private static int writePage(
      JsonGenerator json, Registry registry, Iterator<String> agents, int limit)
      throws IOException {
    json.writeNumberField("version", registry.version());
    json.writeArrayFieldStart("agents");
    String last = "";
    int shown = 0;
    for (; shown < limit && agents.hasNext(); shown++) {
      last = agents.next();
      JsonResponses.writeRaw(json, registry.records().bytes(Agent.TYPE.key(last)).orElseThrow());
    }
    json.writeEndArray();
    if (agents.hasNext()) {
      json.writeStringField("next", last);
    }
    return shown;
  }

  private static int count(Iterator<String> rest) {
    int count = 0;
    for (; rest.hasNext(); count++) {
      rest.next();
    }
    return count;
  }
}
