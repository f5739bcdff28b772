package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RecordId;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.operation.Reserve;
import io.registrar.operation.Unreserve;
import io.registrar.record.Registry;
import io.registrar.record.Reservation;
import io.registrar.record.Roles;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Resource reservations on agents: all at {@code /reservations}, that of one role on one agent at
 * {@code /reservation?agent=&role=}.
 */
record ReservationResource(Changes changes, ReadSource readSource) implements Resource {
  private static final String ONE = "/reservation";
  private static final String NAME = "reservation";

  @Inject
  ReservationResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/reservations", Permission.READ, this::list);
    routes.get(ONE, Permission.READ, this::show);
    routes.put(ONE, Permission.CHANGE, this::put);
    routes.delete(ONE, Permission.CHANGE, this::remove);
  }

  private void list(Context ctx) throws IOException {
    Optional<String> agent =
        Query.of(ctx, List.of("agent")).find("agent").map(RecordId::wellFormed);
    Registry registry = readSource.registry(ctx);
    JsonResponses.records(
        ctx,
        registry,
        Reservation.TYPE,
        "reservations",
        registry
            .all(Reservation.TYPE)
            .filter(one -> agent.isEmpty() || one.agent().equals(agent.get())));
  }

  private void show(Context ctx) {
    Key target = Key.of(ctx);
    JsonResponses.record(ctx, readSource.registry(ctx), Reservation.TYPE.key(target.id()), NAME);
  }

  private void put(Context ctx) {
    Key target = Key.of(ctx);
    RecordBody sent =
        RecordBody.parse(
            RequestBody.read(ctx), NAME, List.of("resources", "labels"), List.of("agent", "role"));
    JsonBody body = sent.fields();
    Reservation reservation =
        JsonBody.valid(
            () ->
                new Reservation(
                    target.agent(),
                    target.role(),
                    body.amounts("resources"),
                    body.texts("labels")));
    changes.perform(
        ctx,
        sent.withPreconditions(
            changes.now(), Reservation.TYPE, target.id(), new Reserve(reservation)),
        ReservationResource::answer);
  }

  private void remove(Context ctx) {
    Key target = Key.of(ctx);
    changes.perform(ctx, new Unreserve(target.agent(), target.role()), ReservationResource::answer);
  }

  private static ChangeResponse answer(Reservation reservation) {
    return ChangeResponse.of(200, NAME, Reservation.TYPE, reservation);
  }

  /** Identifies a reservation. */
  private record Key(String agent, String role) {
    static Key of(Context ctx) {
      Query query = Query.of(ctx, List.of("agent", "role"));
      String agent = query.find("agent").orElseThrow(Key::incomplete);
      String role = query.find("role").orElseThrow(Key::incomplete);
      // The combined id must also be a valid record id.
      RecordId.wellFormed(Reservation.idOf(RecordId.wellFormed(agent), role));
      return new Key(agent, JsonBody.valid(() -> Roles.require(role)));
    }

    String id() {
      return Reservation.idOf(agent, role);
    }

    private static RequestException incomplete() {
      return RequestException.malformed(
          "a reservation needs an agent and a role; give both, as in "
              + ONE
              + "?agent=a1&role=web");
    }
  }
}
