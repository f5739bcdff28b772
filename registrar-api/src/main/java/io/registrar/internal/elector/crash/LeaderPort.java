package io.registrar.internal.elector.crash;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each standby that connects the identity of this master's latest leadership, and keeps the
 * connection open and idle. Heartbeats would make a firewall's resets look like a crash.
 * Thread-safe.
 */
final class LeaderPort implements AutoCloseable {
  static final int MOST_WATCHERS = 64;
  private static final Logger LOG = LoggerFactory.getLogger(LeaderPort.class);
  private static final Duration STOPS_WITHIN = Duration.ofSeconds(5);

  private final Selector selector;
  private final PortListener listener;
  private final Thread thread =
      Daemons.unstarted("leader-crash-port", SurvivingTask.loop(this::run));
  private final ThrottledLog warnings = new ThrottledLog(LOG, Duration.ofMinutes(1));

  /** The latest offer, from any thread; empty if there is no leadership to announce. */
  private volatile Optional<Offer> offered = Optional.empty();

  private volatile boolean closed;

  // Confined to the port's thread.

  /** The open connections, each of which was greeted with {@link #told}. */
  private final Set<SocketChannel> watchers = new HashSet<>();

  private final Renewals renewals = new Renewals(System.nanoTime());
  private final ByteBuffer unread = ByteBuffer.allocate(1);

  /** The value of {@link #offered} that the port's thread has last taken up. */
  private Optional<Offer> told = Optional.empty();

  /**
   * @param renew does not block
   */
  record Offer(PortGreeting greeting, Runnable renew) {}

  private LeaderPort(Selector selector, PortListener listener) {
    this.selector = selector;
    this.listener = listener;
  }

  /** Opens the port. Until the first {@link #offer}, it closes each connection that it accepts. */
  static LeaderPort open(InetSocketAddress address) throws IOException {
    Selector selector = Selector.open();
    try {
      LeaderPort port = new LeaderPort(selector, PortListener.bind(address, selector));
      port.thread.start();
      return port;
    } catch (IOException | RuntimeException e) {
      selector.close();
      throw e;
    }
  }

  InetSocketAddress address() {
    return listener.address();
  }

  /** Disconnects the standbys, so that they reconnect and learn the new leadership's identity. */
  void offer(Optional<Offer> latest) {
    offered = latest;
    selector.wakeup();
  }

  private void run() {
    while (!closed) {
      try {
        serve();
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        Uninterruptibly.sleep(Renewals.NOTICE);
        warnings.warn("fault", "the port for crash detection goes on after {}", e.toString());
      }
    }
    dropWatchers();
  }

  private void serve() throws IOException {
    Thread.interrupted(); // a stray interrupt would end every wait at once
    OptionalLong due = renewals.dueIn(System.nanoTime());
    selector.select(due.isPresent() ? TimeUnit.NANOSECONDS.toMillis(due.getAsLong()) + 1 : 0);
    Optional<Offer> latest = offered;
    if (!latest.equals(told)) {
      told = latest;
      dropWatchers();
    }
    for (SelectionKey key : selector.selectedKeys()) {
      if (key.channel() instanceof SocketChannel watcher) {
        dropIfEnded(watcher);
      } else {
        listener.accept().ifPresent(this::greet);
      }
    }
    selector.selectedKeys().clear();
    if (renewals.takeDue(System.nanoTime())) {
      told.ifPresent(offer -> offer.renew().run());
    }
  }

  private void greet(SocketChannel connection) {
    if (told.isEmpty()) {
      release(connection);
    } else if (watchers.size() >= MOST_WATCHERS) {
      release(connection);
      warnings.warn(
          "full",
          "crash detection turns connections away at {}, which has {}; let only masters reach it",
          HostAndPort.of(address()),
          MOST_WATCHERS);
    } else {
      watchers.add(connection);
      try {
        connection.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        // Keepalive frees the slot of a standby whose machine has vanished.
        connection.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        // One write is enough, because the greeting fits into the empty send buffer.
        connection.write(ByteBuffer.wrap(told.get().greeting().bytes()));
      } catch (IOException e) {
        LOG.debug("a connection ended before it was greeted", e);
        drop(connection);
      }
    }
  }

  /** Drops a connection that has ended, or that has sent data, which no standby does. */
  private void dropIfEnded(SocketChannel watcher) {
    try {
      if (!watchers.contains(watcher) || watcher.read(unread.clear()) == 0) {
        return;
      }
    } catch (IOException e) {
      LOG.debug("a watcher's connection was reset", e);
    }
    drop(watcher);
  }

  private void drop(SocketChannel watcher) {
    watchers.remove(watcher);
    release(watcher);
    renewals.watcherLost(System.nanoTime());
  }

  private void dropWatchers() {
    watchers.forEach(LeaderPort::release);
    watchers.clear();
  }

  private static void release(Closeable resource) {
    try {
      resource.close();
    } catch (IOException e) {
      LOG.debug("cannot close {}", resource, e);
    }
  }

  /** Call this only when the leadership has ended. The address is free when it returns. */
  @Override
  public void close() {
    closed = true;
    selector.wakeup();
    Uninterruptibly.join(Deadline.after(STOPS_WITHIN), thread);
    release(selector);
    release(listener);
  }
}
