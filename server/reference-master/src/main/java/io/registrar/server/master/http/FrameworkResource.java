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
import io.registrar.operation.AdmitFramework;
import io.registrar.operation.RemoveFramework;
import io.registrar.operation.UpdateFramework;
import io.registrar.record.Framework;
import jakarta.inject.Inject;
import java.util.List;

/** Frameworks: one under {@code /frameworks/{id}}, all under {@code /frameworks}. */
record FrameworkResource(Changes changes, ReadSource readSource) implements Resource {
  private static final String NAME = "framework";
  private static final List<String> FIELDS =
      List.of("name", "user", "roles", "capabilities", "failoverTimeout", "labels");

  @Inject
  FrameworkResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/frameworks", Permission.READ, readSource.listing(Framework.TYPE, "frameworks"));
    new RecordRoutes(routes, NAME)
        .put(Permission.CHANGE, this::put)
        .get(Permission.READ, this::show)
        .delete(Permission.CHANGE, this::remove);
  }

  private void put(Context ctx, String id) {
    RecordBody body = RecordBody.parse(RequestBody.read(ctx), NAME, FIELDS, List.of("id"));
    Framework framework = read(id, body.fields());
    Operation<ChangeResponse> operation =
        edit ->
            edit.get(Framework.TYPE, id).isPresent()
                ? answer(200, new UpdateFramework(framework).perform(edit))
                : answer(201, new AdmitFramework(framework).perform(edit));
    changes.perform(
        ctx,
        body.withPreconditions(changes.now(), Framework.TYPE, id, operation),
        answer -> answer);
  }

  private void show(Context ctx, String id) {
    JsonResponses.record(ctx, readSource.registry(ctx), Framework.TYPE.key(id), NAME);
  }

  private void remove(Context ctx, String id) {
    changes.perform(ctx, new RemoveFramework(id), framework -> answer(200, framework));
  }

  private static ChangeResponse answer(int status, Framework framework) {
    return ChangeResponse.of(status, NAME, Framework.TYPE, framework);
  }

  private static Framework read(String id, JsonBody body) {
    return JsonBody.valid(
        () ->
            new Framework(
                id,
                body.text("name"),
                body.findText("user").orElse(""),
                body.textList("roles"),
                body.textList("capabilities"),
                body.findDuration("failoverTimeout"),
                body.texts("labels")));
  }
}
