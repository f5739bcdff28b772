package io.registrar.admin.internal.route;

import io.registrar.admin.internal.access.Authorizer;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.metric.AdminMeters;
import io.registrar.admin.internal.metric.LastHour;
import io.registrar.admin.internal.repair.PutBackResource;
import io.registrar.admin.internal.repair.RepairResource;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.admin.internal.state.StorageInfo;
import java.util.List;

/** The routes that every master has. */
public final class AdminRoutes {
  private AdminRoutes() {}

  public static List<Resource> all(
      AdminSettings settings,
      ServedRegistry served,
      Authorizer authorizer,
      Changes changes,
      AdminMeters meters,
      LastHour lastHour,
      Extension extension) {
    StorageInfo storage = new StorageInfo(served);
    ReadSource source = new ReadSource(served);
    return List.of(
        new StatusResource(settings, served, storage),
        new MasterResource(served, settings.access(), authorizer, storage),
        new HealthResource(served),
        new MetricsResource(meters),
        new LastHourResource(lastHour),
        new MembersResource(storage, served, settings.access().spelling()),
        new LeaderResource(served, storage),
        new SnapshotResource(served, storage),
        new RegistryResource(source, served),
        new RecordsResource(source),
        new RepairResource(settings, served),
        new PutBackResource(settings, served),
        new HistoryResource(source),
        new MigrateResource(served, extension),
        new UpgradeResource(served),
        new ClockResource(served, changes),
        new LoggingResource(),
        new LoginResource(settings.access()),
        new ConsoleResource(extension),
        new OpenApiResource(extension));
  }
}
