package io.registrar.log.registry;

import io.registrar.fixture.net.FreePorts;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A log of three in this JVM, with a proxy from each member to each other one. The primary is the
 * member that the kit opens first, and through which it writes.
 */
public final class StallableEnsemble implements Faults.ReplicatedEngine {
  private static final Map<Path, StallableEnsemble> RUNNING = new ConcurrentHashMap<>();

  /** The members that successive opens return, as offsets from the primary. */
  private static final int[] OPENED = {0, 0, 1, 2, 1};

  /** Later than all that members announce, so that their gossip does not bypass the proxies. */
  private static final long PINNED = Long.MAX_VALUE / 2;

  private record Link(int from, int to) {}

  private final Map<Link, TcpProxy> links = new HashMap<>();
  private final AtomicInteger openings = new AtomicInteger();
  private final Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
  private final Map<Integer, LogStorage> members = new HashMap<>();
  private Path root;
  private int primary = 1;

  @Override
  public StorageTarget target(Path directory) throws IOException, StorageException {
    root = directory;
    for (int to = 1; to <= 3; to++) {
      addresses.put(to, new InetSocketAddress("127.0.0.1", FreePorts.next()));
      for (int from : List.of(to % 3 + 1, (to + 1) % 3 + 1)) {
        links.put(new Link(from, to), TcpProxy.to(addresses.get(to)));
      }
    }
    start(1, 2, 3);
    RUNNING.put(directory, this);
    return StorageTarget.of(Members.class, directory);
  }

  @Override
  public int replicas() {
    return 2;
  }

  @Override
  public void stall(int replica) {
    int member = member(replica + 1);
    links.forEach(
        (link, proxy) -> {
          if (link.to() == member) {
            proxy.hold(Direction.TO_SERVER);
          } else if (link.from() == member) {
            proxy.hold(Direction.TO_CLIENT);
          }
        });
  }

  @Override
  public void resume() {
    links.values().forEach(TcpProxy::heal);
  }

  @Override
  public void failOver() throws IOException, StorageException {
    int old = primary;
    members.get(old).close();
    links.values().forEach(TcpProxy::partition);
    resume();
    primary = member(1);
    // The old primary would bring its last entry back if it took part in this election.
    members.get(primary).acquire("successor", Floor.NONE, TestEnsemble.CALL).close();
    start(old);
  }

  LogStorage storage(int id) {
    return members.get(id);
  }

  private int member(int afterThePrimary) {
    return (primary - 1 + afterThePrimary) % 3 + 1;
  }

  private void start(int... ids) throws StorageException {
    links.values().forEach(TcpProxy::partition);
    for (int id : ids) {
      Map<MemberId, InetSocketAddress> routes = new TreeMap<>();
      addresses.forEach(
          (to, own) ->
              routes.put(new MemberId(to), to == id ? own : links.get(new Link(id, to)).address()));
      members.put(id, openPinned(root, id, routes));
    }
    resume();
  }

  /** Opens a member that keeps to these routes, and listens at its own. */
  static LogStorage openPinned(Path root, int id, Map<MemberId, InetSocketAddress> routes)
      throws StorageException {
    return openPinned(root, id, routes.get(new MemberId(id)), routes);
  }

  static LogStorage openPinned(
      Path root, int id, InetSocketAddress listen, Map<MemberId, InetSocketAddress> routes)
      throws StorageException {
    LogStorage member = TestEnsemble.open(root, Pace.DEFAULT, id, listen, routes);
    AddressBook book = member.log().peers().addresses();
    routes.forEach((to, route) -> book.merge(to, new AddressBook.DatedAddress(route, PINNED)));
    return member;
  }

  @Override
  public void close() throws IOException {
    RUNNING.values().remove(this);
    members.values().forEach(LogStorage::close);
    for (TcpProxy link : links.values()) {
      link.close();
    }
  }

  /** Opens a view of a running member. The member stays up when the kit closes the view. */
  public static final class Members implements StorageProvider {
    @Override
    public String name() {
      return "stallable_log";
    }

    @Override
    public String description() {
      return "a member of a StallableEnsemble";
    }

    @Override
    public int contractVersion() {
      return 1;
    }

    @Override
    public List<StorageOption<?>> options() {
      return List.of();
    }

    @Override
    public Storage open(StorageSettings settings, Duration timeout) {
      StallableEnsemble ensemble = RUNNING.get(settings.workDirectory());
      int id = ensemble.member(OPENED[ensemble.openings.getAndIncrement() % OPENED.length]);
      return new ForwardingStorage(ensemble.members.get(id)) {
        @Override
        public void close() {
          ensemble.openings.set(0); // the kit closes all its storages together
        }
      };
    }
  }
}
