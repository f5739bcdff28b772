package io.registrar.log.registry;

import io.registrar.fixture.net.FreePorts;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A log of three for each registry. The kit's storages must outlive a restart, so they are views of
 * member 1, in this JVM. The engine is the other two members, which are killed together.
 *
 * <p>The kit's proxy holds one connection, and a call would go on through the other. From a {@link
 * #detour} until the restart, member 1 is therefore cut off from member 3, and reaches member 2
 * only through that proxy.
 */
public final class RestartableMajority implements Faults.RestartableEngine {
  private static final Map<Path, RestartableMajority> RUNNING = new ConcurrentHashMap<>();
  private static final StorageOption<Integer> ENTRANCE =
      StorageOption.of(
          "restartable_log_entrance", "PORT", "the engine or its proxy", Integer::valueOf);

  private record Log(
      LogStorage first, Switchboard second, Switchboard third, String hosted, AtomicInteger views) {
    void close() throws IOException {
      try (second;
          third) {
        first.close();
      }
    }
  }

  private final int port = FreePorts.next();

  /** Where members 2 and 3 call member 1 in vain, so that no connection bypasses its lines. */
  private final Switchboard deadEnd = Switchboard.line(0);

  private final Map<RegistryName, Log> logs = new HashMap<>();
  private ChildJvm host;

  public RestartableMajority() throws IOException, InterruptedException {
    startHost();
  }

  /** The same registry, whose member 1 talks through a proxy. */
  public static StorageTarget detour(StorageTarget target, InetSocketAddress proxy) {
    return target.with(ENTRANCE.name(), Integer.toString(proxy.getPort()));
  }

  @Override
  public StorageTarget target(Path directory) {
    RUNNING.put(directory, this);
    return detour(StorageTarget.of(Views.class, directory), address());
  }

  @Override
  public InetSocketAddress address() {
    return Switchboard.local(port);
  }

  @Override
  public synchronized void restart() throws IOException, InterruptedException {
    host.kill();
    host.close();
    startHost();
    for (Log log : logs.values()) {
      tellHost("open", log.hosted());
      log.third().route(Optional.of(address()));
    }
  }

  private void startHost() throws IOException, InterruptedException {
    host = ChildJvm.start(MajorityHost.class, Duration.ofMinutes(55), Integer.toString(port));
    host.await("listening");
  }

  private void tellHost(String command, String hosted) throws IOException {
    host.send(command + " " + hosted);
    try {
      host.await("done");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + host, e);
    }
  }

  private synchronized Log borrow(StorageSettings settings) throws IOException, StorageException {
    Log log = logs.get(settings.registry());
    if (log == null) {
      log = found(Files.createTempDirectory(settings.workDirectory(), "log"));
      logs.put(settings.registry(), log);
    }
    log.views().incrementAndGet();
    return log;
  }

  private Log found(Path root) throws IOException, StorageException {
    int two = FreePorts.next();
    int three = FreePorts.next();
    String hosted = deadEnd.port() + " " + two + " " + three + " " + root;
    tellHost("open", hosted);
    Switchboard second = Switchboard.line(two);
    Switchboard third = Switchboard.line(three);
    // A new member refuses a caller with whose list it has no address in common.
    List<Integer> ports = List.of(deadEnd.port(), second.port(), third.port());
    LogStorage first = MajorityHost.open(root, 1, FreePorts.next(), ports);
    second.route(Optional.of(address()));
    third.route(Optional.of(address()));
    return new Log(first, second, third, hosted, new AtomicInteger());
  }

  /** A trial keeps a storage open until it ends, and nobody returns to its registry. */
  private synchronized void giveBack(RegistryName registry) {
    if (logs.get(registry).views().decrementAndGet() == 0) {
      try {
        Log log = logs.remove(registry);
        log.close();
        tellHost("close", log.hosted());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private Storage open(StorageSettings settings) throws IOException, StorageException {
    Log log = borrow(settings);
    if (log.views().get() == 1) {
      // A log begins only when all three members have met.
      log.first().read(TestEnsemble.CALL).close();
    }
    if (settings.get(ENTRANCE) != port) {
      log.second().route(Optional.of(Switchboard.local(settings.get(ENTRANCE))));
      log.third().route(Optional.empty());
    }
    AtomicBoolean closed = new AtomicBoolean();
    return new ForwardingStorage(log.first()) {
      @Override
      public void close() {
        if (!closed.getAndSet(true)) {
          giveBack(settings.registry());
        }
      }
    };
  }

  @Override
  public synchronized void close() throws IOException {
    RUNNING.values().remove(this);
    host.close();
    deadEnd.close();
    for (Log log : logs.values()) {
      log.close();
    }
  }

  /** Opens a view of member 1. */
  public static final class Views implements StorageProvider {
    @Override
    public String name() {
      return "restartable_log";
    }

    @Override
    public String description() {
      return "the member that outlives a RestartableMajority";
    }

    @Override
    public int contractVersion() {
      return 1;
    }

    @Override
    public List<StorageOption<?>> options() {
      return List.of(ENTRANCE);
    }

    @Override
    public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
      try {
        return RUNNING.get(settings.workDirectory()).open(settings);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
