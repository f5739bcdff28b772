package io.registrar.admin.internal.route;

import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.operation.NoteDecision;
import java.time.Instant;
import java.util.List;

/**
 * Serves {@code /clock}: the leader's time and its offset from a second clock. If there is no
 * second clock, an operator can confirm the time here.
 */
record ClockResource(ServedRegistry served, Changes changes) implements Resource {
  // What Ages.confirm accepts; checked first, so that the history notes no refused time.
  private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

  @Override
  public void install(Routes routes) {
    routes.get("/clock", Permission.READ, this::show);
    routes.post("/clock", Permission.CHANGE, this::confirm);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    JsonResponses.send(ctx, 200, clockFields(Changes.registrar(served)));
  }

  private void confirm(Context ctx) {
    Query.of(ctx, List.of());
    Instant confirmed = JsonBody.parse(RequestBody.read(ctx), List.of("time")).instant("time");
    if (confirmed.isBefore(EARLIEST) || !confirmed.isBefore(END)) {
      throw RequestException.malformed(
          "the field 'time' must be in the years 0 to 9999; got " + confirmed);
    }
    Registrar registrar = Changes.registrar(served);
    changes.perform(
        ctx,
        new NoteDecision("time confirmed", "clock", registrar.master().id(), confirmed.toString()),
        outcome -> registrar.ages().confirm(confirmed),
        noted -> new ChangeResponse(200, clockFields(registrar)));
  }

  private static JsonResponses.Content clockFields(Registrar registrar) {
    return json -> {
      json.writeStringField("time", Instant.now().toString());
      if (registrar.ages().ahead().isPresent()) {
        json.writeNumberField("aheadMillis", registrar.ages().ahead().get().toMillis());
      }
    };
  }
}
