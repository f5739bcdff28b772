package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.operation.UpdateWeights;
import io.registrar.record.Weight;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The resource allocation weights of roles: {@code /weights}. */
record WeightsResource(Changes changes, ReadSource readSource) implements Resource {
  private static final String NAME = "weights";

  @Inject
  WeightsResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/weights", Permission.READ, readSource.listing(Weight.TYPE, NAME));
    routes.put("/weights", Permission.CHANGE, this::put);
  }

  private void put(Context ctx) {
    Query.of(ctx, List.of());
    JsonBody body =
        MesosBody.listOrObject(RequestBody.read(ctx), NAME, SeenVersion.withMetadata(NAME));
    changes.perform(
        ctx,
        SeenVersion.in(body).unchanged(changes.now(), Weight.TYPE, new UpdateWeights(read(body))),
        set ->
            new ChangeResponse(
                200,
                json -> JsonResponses.writeAll(json, NAME, Weight.TYPE.codec(), set.stream())));
  }

  private static List<Weight> read(JsonBody body) {
    List<Weight> weights =
        body.objects(NAME, List.of("role", "weight")).stream()
            .map(one -> JsonBody.valid(() -> new Weight(one.text("role"), one.number("weight"))))
            .toList();
    Set<String> roles = new HashSet<>();
    for (Weight weight : weights) {
      if (!roles.add(weight.role())) {
        throw RequestException.malformed("the role '" + weight.role() + "' is given twice");
      }
    }
    return weights;
  }
}
