package io.registrar.server.master.http;

import io.javalin.http.Context;
import io.registrar.Operation;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.operation.AdmitResourceProvider;
import io.registrar.operation.RemoveResourceProvider;
import io.registrar.record.ResourceProvider;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Resource providers: one under {@code /resource-providers/{id}}, and all. */
record ResourceProviderResource(Changes changes, ReadSource readSource) implements Resource {
  private static final String NAME = "resource-provider";

  @Inject
  ResourceProviderResource {}

  @Override
  public void install(Routes routes) {
    routes.get(
        "/resource-providers",
        Permission.READ,
        readSource.listing(ResourceProvider.TYPE, "resource-providers"));
    new RecordRoutes(routes, NAME)
        .put(Permission.CHANGE, this::put)
        .get(Permission.READ, this::show)
        .delete(Permission.CHANGE, this::remove);
  }

  /** Idempotent, so that clients can retry. */
  private void put(Context ctx, String id) {
    RecordBody sent =
        RecordBody.parse(
            RequestBody.read(ctx), NAME, List.of("type", "name"), List.of("id", "state"));
    JsonBody body = sent.fields();
    String type = body.findText("type").orElse("");
    String name = body.findText("name").orElse("");
    ResourceProvider wanted = new ResourceProvider(id, type, name, ResourceProvider.State.ADMITTED);
    Operation<ChangeResponse> operation =
        edit ->
            edit.get(ResourceProvider.TYPE, id).equals(Optional.of(wanted))
                ? answer(200, wanted)
                : answer(201, new AdmitResourceProvider(id, type, name).perform(edit));
    changes.perform(
        ctx,
        sent.withPreconditions(changes.now(), ResourceProvider.TYPE, id, operation),
        answer -> answer);
  }

  private void show(Context ctx, String id) {
    JsonResponses.record(ctx, readSource.registry(ctx), ResourceProvider.TYPE.key(id), NAME);
  }

  private void remove(Context ctx, String id) {
    changes.perform(ctx, new RemoveResourceProvider(id), removed -> answer(200, removed));
  }

  private static ChangeResponse answer(int status, ResourceProvider provider) {
    return ChangeResponse.of(status, NAME, ResourceProvider.TYPE, provider);
  }
}
