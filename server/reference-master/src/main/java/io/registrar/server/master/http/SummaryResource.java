package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.record.AgentState;
import io.registrar.record.Framework;
import io.registrar.record.Machine;
import io.registrar.record.Quota;
import io.registrar.record.Registry;
import io.registrar.record.Reservation;
import io.registrar.record.Weight;
import io.registrar.server.master.metric.AgentCensus;
import io.registrar.server.master.metric.AgentCounts;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;

/** Record counts at one version: {@code /state-summary}. */
record SummaryResource(ReadSource readSource, AgentCensus census) implements Resource {
  @Inject
  SummaryResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/state-summary", Permission.READ, this::show);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    Registry registry = readSource.registry(ctx);
    AgentCounts agents = census.of(registry);
    long down = registry.all(Machine.TYPE).filter(one -> one.mode() == Machine.Mode.DOWN).count();
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeNumberField("version", registry.version());
          json.writeNumberField("epoch", registry.epoch());
          json.writeStringField("digest", registry.digest().hex());
          json.writeNumberField("records", registry.size());
          json.writeObjectFieldStart("agents");
          for (AgentState state : AgentState.values()) {
            json.writeNumberField(state.name().toLowerCase(Locale.ROOT), agents.in(state));
          }
          json.writeNumberField("deactivated", agents.deactivated());
          json.writeNumberField("draining", agents.draining());
          json.writeEndObject();
          json.writeObjectFieldStart("machines");
          json.writeNumberField("draining", registry.count(Machine.TYPE) - down);
          json.writeNumberField("down", down);
          json.writeEndObject();
          json.writeNumberField("frameworks", registry.count(Framework.TYPE));
          json.writeNumberField("quotas", registry.count(Quota.TYPE));
          json.writeNumberField("weights", registry.count(Weight.TYPE));
          json.writeNumberField("reservations", registry.count(Reservation.TYPE));
        });
  }
}
