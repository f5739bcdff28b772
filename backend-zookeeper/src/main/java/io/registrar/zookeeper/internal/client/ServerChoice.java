package io.registrar.zookeeper.internal.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the server for a client's sessions as ZooKeeper does, but has each connection checked,
 * and passes over a server that was found standalone until it is in an ensemble, or no listed name
 * has its address. Thread-safe.
 */
final class ServerChoice implements ZookeeperFactory {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** One of a name's addresses is drawn by chance each time. */
  private static final int DRAWS_PER_NAME = 32;

  private final ServerQuestions questions;
  private final Map<InetSocketAddress, String> avoided = new ConcurrentHashMap<>();
  private final Set<InetSocketAddress> apart = ConcurrentHashMap.newKeySet();
  private volatile boolean exhausted;

  /** Where checks put their nodes; null before the registry exists, and after the close. */
  private volatile @Nullable String parent;

  /** The check of the latest connection. */
  private volatile @Nullable EnsembleCheck check;

  @GuardedBy("this")
  private @Nullable Session session;

  ServerChoice(ServerQuestions questions) {
    this.questions = questions;
  }

  static String nameOf(InetSocketAddress server) {
    String address = server.isUnresolved() ? "" : server.getAddress().getHostAddress();
    String host = server.getHostString();
    return host + (host.equals(address) ? "" : "/" + address) + ":" + server.getPort();
  }

  /** Checks the present connection anew, and every later one. */
  synchronized void checkBelow(String node) {
    parent = node;
    if (session != null) {
      session.check();
    }
  }

  /** Whether the connection may be used. Waits for its check, but not for another connection. */
  boolean admits(Deadline deadline) {
    EnsembleCheck latest = check;
    return latest == null ? parent == null : latest.admits(deadline);
  }

  void avoid(InetSocketAddress server, String reason) {
    avoided.put(server, reason);
  }

  /** Calling itself a member does not readmit such a server, since it did that all along. */
  void setApart(InetSocketAddress server) {
    apart.add(server);
  }

  boolean isApart(InetSocketAddress server) {
    return apart.contains(server);
  }

  void readmit(InetSocketAddress server) {
    apart.remove(server);
    avoided.remove(server);
  }

  /** The addresses that are passed over. */
  Set<InetSocketAddress> avoided() {
    return Set.copyOf(avoided.keySet());
  }

  /** Whether the last search found no server that may be used. */
  boolean isExhausted() {
    return exhausted;
  }

  List<String> warnings() {
    EnsembleCheck latest = check;
    EnsembleVerdict verdict = latest == null ? EnsembleVerdict.STAY : latest.verdict();
    return verdict.action() == EnsembleVerdict.Action.WARN
        ? List.of(verdict.reason())
        : avoided.values().stream().sorted().toList();
  }

  void close() {
    EnsembleCheck last;
    synchronized (this) {
      parent = null;
      last = check;
    }
    if (last != null) {
      last.end();
      last.awaitSessions();
    }
  }

  @Override
  public ZooKeeper newZooKeeper(
      String servers, int timeout, Watcher watcher, boolean readOnly, ZKClientConfig same)
      throws IOException {
    return newZooKeeper(servers, timeout, watcher, readOnly);
  }

  /** The lock keeps the new client's thread from reporting a connection before it is known. */
  @Override
  public synchronized ZooKeeper newZooKeeper(
      String servers, int timeout, Watcher watcher, boolean readOnly) throws IOException {
    Session next = new Session();
    session = next;
    next.handle =
        CuratorClient.loggedIn(questions.connection(), questions.config(), next, timeout, watcher);
    return next.handle;
  }

  /** The servers of one ZooKeeper session, whose thread calls the public methods. */
  private final class Session implements HostProvider {
    private final HostProvider all =
        new StaticHostProvider(SingleServerClients.namedIn(questions.connection().address()));
    private volatile @Nullable ZooKeeper handle;
    private volatile @Nullable InetSocketAddress dialled;
    private volatile @Nullable InetSocketAddress connected;

    @Override
    public InetSocketAddress next(long delayMillis) {
      connect(null);
      Set<InetSocketAddress> asked = new HashSet<>();
      for (int draw = 0; draw < DRAWS_PER_NAME * size(); draw++) {
        InetSocketAddress server = all.next(draw == 0 ? delayMillis : 0);
        if (avoided.containsKey(server)
            && !isApart(server)
            && asked.add(server)
            && questions.mode(server, Deadline.after(PAUSE)) == ServerMode.MEMBER) {
          readmit(server);
        }
        if (!avoided.containsKey(server)) {
          exhausted = false;
          dialled = server;
          return server;
        }
      }
      exhausted = true;
      Uninterruptibly.sleep(PAUSE);
      // ZooKeeper's client takes this for a failed attempt to connect, and asks again.
      throw new IllegalStateException("every listed ZooKeeper server was found standalone");
    }

    @Override
    public void onConnected() {
      all.onConnected();
      connect(dialled);
    }

    private void connect(@Nullable InetSocketAddress server) {
      synchronized (ServerChoice.this) {
        connected = server;
        if (session == this) {
          check();
        }
      }
    }

    private void check() {
      EnsembleCheck last = check;
      if (last != null) {
        last.end();
      }
      if (parent != null && handle != null && connected != null) {
        if (last != null) {
          last.deleteNode();
        }
        EnsembleCheck next =
            new EnsembleCheck(ServerChoice.this, questions, handle, connected, parent);
        check = next;
        next.start();
      }
    }

    @Override
    public int size() {
      return all.size();
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress now) {
      return all.updateServerList(servers, now);
    }
  }
}
