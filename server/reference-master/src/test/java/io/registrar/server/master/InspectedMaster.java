package io.registrar.server.master;

import com.google.inject.Guice;
import com.google.inject.Injector;
import io.registrar.RegistrarOptions;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.route.Extension;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.failover.FailoverOptions;
import io.registrar.internal.elector.storage.StorageLocation;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.InMemoryStorageProvider;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.spi.StorageCatalog;
import java.lang.reflect.Field;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A running master, and the settings that its parts were given. Where a part has no accessor for
 * them, they are read from its fields.
 */
final class InspectedMaster implements AutoCloseable {
  private final MasterFlags flags;
  private final Injector injector;
  private final Master master;
  private final URI address;

  /** Unless the flags say otherwise, it has an election, and any free port. */
  InspectedMaster(Map<String, String> given) throws Exception {
    Map<String, String> all = new HashMap<>(Map.of("registry", "electing", "port", "0"));
    all.putAll(given);
    String[] arguments =
        all.entrySet().stream()
            .map(it -> "--" + it.getKey() + "=" + it.getValue())
            .toArray(String[]::new);
    var catalog = StorageCatalog.of(List.of(new ElectingProvider(), new InMemoryStorageProvider()));
    flags = new FlagReader(catalog).read(arguments, RunningMaster.NO_LOGINS).orElseThrow();
    injector = Guice.createInjector(new MasterModule(flags));
    master = injector.getInstance(Master.class);
    try {
      address = master.start(RoleListener.NONE);
      if (!given.containsKey("never_lead")) {
        master.leads().get(60, TimeUnit.SECONDS);
      }
    } catch (Exception e) {
      master.close();
      throw e;
    }
  }

  MasterFlags flags() {
    return flags;
  }

  URI address() {
    return address;
  }

  RegistrarOptions registrar() {
    return ElectorView.of(elector()).placement().options();
  }

  StorageLocation storage() {
    return ElectorView.of(elector()).placement().location().orElseThrow();
  }

  Object elector(String setting) {
    return field(elector(), "loop", "options", setting);
  }

  private LeaderElector elector() {
    return injector.getInstance(ServedRegistry.class).elector().orElseThrow();
  }

  AdminSettings port() {
    return (AdminSettings) field(injector.getInstance(AdminPort.class), "settings");
  }

  FailoverOptions failover() {
    return (FailoverOptions)
        field(injector.getInstance(AgentReregistration.class), "failover", "options");
  }

  Object unknownAgents() {
    return injector.getInstance(Extension.class).resources().stream()
        .filter(it -> it.getClass().getSimpleName().equals("AgentResource"))
        .map(it -> field(it, "unknownAgents"))
        .findFirst()
        .orElseThrow();
  }

  private static Object field(Object owner, String... path) {
    Object value = owner;
    for (String name : path) {
      try {
        Field field = value.getClass().getDeclaredField(name);
        field.setAccessible(true);
        value = field.get(value);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(value.getClass() + " has no field " + name, e);
      }
    }
    return value;
  }

  @Override
  public void close() {
    master.close();
  }
}
