package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import io.registrar.simulation.kernel.VirtualProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One run's hosts and networks. The stand-ins of the JDK's classes find them here. */
public final class World {
  private static @Nullable World current;

  static {
    SeededRandom.install();
    SimulatedSocket.install();
  }

  public final Run run;

  /** Between the hosts and a database, or between the members of a log. */
  public final Network storage;

  /** Between the admin ports. */
  public final Network calls;

  final List<SimulatedSocket> sockets = new ArrayList<>();
  final Map<String, Host> hosts = new HashMap<>();

  /** How many bytes a connection takes before its writer must wait. */
  final int socketBytes;

  private World(Run run) {
    this.run = run;
    this.storage = new Network(run);
    this.calls = new Network(run);
    this.socketBytes = run.any(2 << 10, 32 << 10, 1 << 20);
  }

  public static World begin(Run run) {
    World world = new World(run);
    current = world;
    return world;
  }

  static World current() {
    return Objects.requireNonNull(current);
  }

  public Host addHost(String name) {
    return hosts.computeIfAbsent(name, any -> new Host(this, name));
  }

  /** The host on which the calling thread runs. */
  Host here() {
    VirtualProcess process = VirtualProcess.current();
    for (Host host : hosts.values()) {
      if (host.process == process) {
        return host;
      }
    }
    throw new IllegalStateException("call the product only on a thread of its own process");
  }
}
