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
import io.registrar.admin.internal.state.Leader;
import io.registrar.admin.internal.state.StorageInfo;
import java.util.List;

/** The routes that every master has. */
public final class AdminRoutes {
  private AdminRoutes() {}

  public static List<Resource> all(
      AdminSettings settings,
      Leader leader,
      Authorizer authorizer,
      Changes changes,
      AdminMeters meters,
      LastHour lastHour,
      Extension extension) {
    StorageInfo storage = new StorageInfo(leader);
    ReadSource source = new ReadSource(leader);
    return List.of(
        new StatusResource(settings, leader, storage),
        new MasterResource(leader, settings.access(), authorizer, storage),
        new HealthResource(leader),
        new MetricsResource(meters),
        new LastHourResource(lastHour),
        new MembersResource(storage, leader, settings.access().spelling()),
        new LeaderResource(leader, storage),
        new SnapshotResource(leader, storage),
        new RegistryResource(source, leader),
        new RecordsResource(source),
        new RepairResource(settings, leader),
        new PutBackResource(settings, leader),
        new HistoryResource(source),
        new MigrateResource(leader, extension),
        new UpgradeResource(leader),
        new ClockResource(leader, changes),
        new LoggingResource(),
        new LoginResource(settings.access()),
        new ConsoleResource(extension),
        new OpenApiResource(extension));
  }
}
