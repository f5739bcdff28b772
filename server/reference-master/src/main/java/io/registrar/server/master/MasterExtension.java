package io.registrar.server.master;

import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.metric.LastHour;
import io.registrar.admin.internal.route.Extension;
import io.registrar.admin.internal.state.Destination;
import io.registrar.record.AgentState;
import io.registrar.record.Registry;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.server.master.flag.WorkDirectory;
import io.registrar.server.master.metric.AgentCensus;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import jakarta.inject.Inject;
import java.net.URL;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.eclipse.jetty.server.Handler;

/** What this master adds to the admin port. */
final class MasterExtension implements Extension {
  private final MasterFlags flags;
  private final Set<Resource> resources;
  private final Handler.Wrapper shortcut;
  private final AgentCensus census;
  private final MasterStorage storage;

  @Inject
  MasterExtension(
      MasterFlags flags,
      Set<Resource> resources,
      Handler.Wrapper shortcut,
      AgentCensus census,
      MasterStorage storage) {
    this.flags = flags;
    this.resources = resources;
    this.shortcut = shortcut;
    this.census = census;
    this.storage = storage;
  }

  @Override
  public Set<Resource> resources() {
    return resources;
  }

  @Override
  public Optional<Handler.Wrapper> shortcut() {
    return Optional.of(shortcut);
  }

  @Override
  public Optional<URL> file(String name) {
    return Optional.ofNullable(MasterExtension.class.getResource("/" + name));
  }

  @Override
  public LastHour.Census census() {
    Map<String, ToIntFunction<Registry>> counts = new LinkedHashMap<>();
    for (AgentState state : AgentState.values()) {
      counts.put(state.name().toLowerCase(Locale.ROOT), registry -> census.of(registry).in(state));
    }
    return new LastHour.Census("agents", counts);
  }

  /** A master without {@code --work_dir} deletes its own when it exits. */
  @Override
  public void checkTarget(Destination target) throws IncompatibleException {
    if (flags.workDirectory() instanceof WorkDirectory.Temporary temporary
        && target.paths().anyMatch(path -> path.normalize().startsWith(temporary.path()))) {
      throw new IncompatibleException(
          "this master's work directory, "
              + temporary.path()
              + ", is deleted when it exits; give --work_dir=PATH, and no path within that one");
    }
  }

  @Override
  public void requireFit(String name, Storage target) {
    storage.requireFit(name, target.capabilities());
  }
}
