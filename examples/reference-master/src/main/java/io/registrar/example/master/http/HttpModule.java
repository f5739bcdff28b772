package io.registrar.example.master.http;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.multibindings.Multibinder;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.registrar.example.master.access.AccessRules;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.example.master.metric.BaseUnitGauges;
import io.registrar.example.master.metric.LeadMetrics;
import java.util.List;

/** Binds the HTTP resources. Every resource must be listed here. */
public final class HttpModule extends AbstractModule {
  private static final List<Class<? extends Resource>> RESOURCES =
      List.of(
          AgentResource.class,
          AgentWorkResource.class,
          AgentListResource.class,
          FailoverResource.class,
          FrameworkResource.class,
          ScheduleResource.class,
          MachineResource.class,
          QuotaResource.class,
          WeightsResource.class,
          ResourceProviderResource.class,
          ReservationResource.class,
          MembersResource.class,
          LeaderResource.class,
          StatusResource.class,
          LoggingResource.class,
          UpgradeResource.class,
          ClockResource.class,
          RegistryResource.class,
          SnapshotResource.class,
          WatchResource.class,
          MigrateResource.class,
          HistoryResource.class,
          HealthResource.class,
          MetricsResource.class,
          SummaryResource.class,
          LastHourResource.class,
          MasterResource.class,
          LoginResource.class,
          ConsoleResource.class,
          OpenApiResource.class);

  @Provides
  static AccessRules rules(MasterFlags flags) {
    return flags.access();
  }

  @Override
  protected void configure() {
    Multibinder<Resource> resources = Multibinder.newSetBinder(binder(), Resource.class);
    RESOURCES.forEach(resource -> resources.addBinding().to(resource));
    Multibinder<MeterBinder> meters = Multibinder.newSetBinder(binder(), MeterBinder.class);
    meters.addBinding().to(BaseUnitGauges.class);
    meters.addBinding().to(LeadMetrics.class);
  }
}
