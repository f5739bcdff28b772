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
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.operation.UpdateMaintenanceSchedule;
import io.registrar.record.JsonCodec;
import io.registrar.record.Machine;
import io.registrar.record.MaintenanceSchedule;
import io.registrar.record.MaintenanceWindow;
import io.registrar.record.Registry;
import io.registrar.record.Unavailability;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Named maintenance schedules: {@code /maintenance/schedule}. */
record ScheduleResource(Changes changes, ReadSource readSource) implements Resource {
  private static final JsonCodec<MaintenanceSchedule> SCHEDULES =
      JsonCodec.of(MaintenanceSchedule.class);

  @Inject
  ScheduleResource {}

  @Override
  public void install(Routes routes) {
    routes.get("/maintenance/schedule", Permission.READ, this::show);
    routes.put("/maintenance/schedule", Permission.CHANGE, this::put);
    routes.post("/maintenance/schedule", Permission.CHANGE, this::post);
  }

  private void show(Context ctx) throws IOException {
    Query.of(ctx, List.of());
    Registry registry = readSource.registry(ctx);
    List<MaintenanceSchedule> schedules = MaintenanceSchedule.of(registry.all(Machine.TYPE));
    JsonResponses.stream(
        ctx,
        json -> {
          json.writeNumberField("version", registry.version());
          JsonResponses.writeAll(json, "schedules", SCHEDULES, schedules.stream());
        });
  }

  private void put(Context ctx) {
    Query.of(ctx, List.of());
    RecordBody body =
        RecordBody.parse(RequestBody.read(ctx), "schedule", List.of("name", "windows"), List.of());
    replace(ctx, body.version(), read(body.fields()));
  }

  private void post(Context ctx) {
    Query.of(ctx, List.of());
    MaintenanceSchedule schedule = MesosBody.schedule(RequestBody.read(ctx));
    MachineAddresses.requireOfNewMachines(changes.now(), schedule);
    replace(ctx, new SeenVersion(Optional.empty()), schedule);
  }

  private void replace(Context ctx, SeenVersion version, MaintenanceSchedule schedule) {
    Registry now = changes.now();
    changes.perform(
        ctx,
        version.unchanged(
            now, Machine.TYPE, new UpdateMaintenanceSchedule(MachineNames.toStore(now, schedule))),
        updated ->
            new ChangeResponse(
                200,
                json -> {
                  json.writeFieldName("schedule");
                  JsonResponses.writeRaw(json, SCHEDULES.encode(updated, null));
                }));
  }

  private static MaintenanceSchedule read(JsonBody body) {
    List<MaintenanceWindow> windows =
        body.objects("windows", List.of("machines", "unavailability")).stream()
            .map(ScheduleResource::window)
            .toList();
    String name = body.findText("name").orElse(MaintenanceSchedule.DEFAULT_NAME);
    return JsonBody.valid(() -> new MaintenanceSchedule(name, windows));
  }

  private static MaintenanceWindow window(JsonBody window) {
    JsonBody when = window.object("unavailability", List.of("start", "duration"));
    return JsonBody.valid(
        () ->
            new MaintenanceWindow(
                MachineBody.read(window, "machines"),
                new Unavailability(when.instant("start"), when.findDuration("duration"))));
  }
}
