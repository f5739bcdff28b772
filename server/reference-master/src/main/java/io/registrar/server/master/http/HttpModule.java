package io.registrar.server.master.http;

import com.google.inject.AbstractModule;
import com.google.inject.multibindings.Multibinder;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.http.AccessFilter;
import io.registrar.admin.internal.http.Changes;
import io.registrar.admin.internal.http.HttpThreads;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.state.ServedRegistry;
import java.util.List;
import org.eclipse.jetty.server.Handler;

/** Binds the master's own resources, and the parts of the admin port that they use. */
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
          SummaryResource.class);

  private final AdminSettings settings;

  public HttpModule(AdminSettings settings) {
    this.settings = settings;
  }

  @Override
  protected void configure() {
    Multibinder<Resource> resources = Multibinder.newSetBinder(binder(), Resource.class);
    RESOURCES.forEach(resource -> resources.addBinding().to(resource));
    AdminPort port = new AdminPort(settings);
    bind(AdminPort.class).toInstance(port);
    bind(AccessRules.class).toInstance(settings.access());
    bind(ServedRegistry.class).toInstance(port.served());
    bind(AccessFilter.class).toInstance(port.access());
    bind(Changes.class).toInstance(port.changes());
    bind(HttpThreads.class).toInstance(port.threads());
    bind(ReadSource.class).toInstance(new ReadSource(port.served()));
    bind(Handler.Wrapper.class).to(RegistrationShortcut.class);
  }
}
