package io.registrar.log.internal.transport;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionFailures;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.Connector;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.PortMixUp;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.internal.transport.socket.SocketDeadline;
import io.registrar.log.internal.transport.socket.TlsMismatchException;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the outgoing connection to one member, redialing with exponential backoff and jitter.
 * Thread-safe.
 */
final class Dialer {
  private final MemberId peer;
  private final PeerConnections connections;
  private final Connector connector;
  private final ConnectionThreads threads;
  private final ScheduledExecutorService timer;
  private final Predicate<InetSocketAddress> isTaken;
  private volatile Optional<String> failure = Optional.empty();
  private volatile Optional<InetAddress> host = Optional.empty();
  private int failures;
  private int attempts;
  private long opened;
  private @Nullable Socket current;
  private Optional<Reached> last = Optional.empty();
  private boolean stopped;

  /** The identity and address from a successful handshake. */
  private record Reached(Member as, InetSocketAddress at) {}

  /**
   * @param isTaken whether another member is known to answer at a resolved address
   */
  Dialer(
      MemberId peer,
      PeerConnections connections,
      Connector connector,
      ConnectionThreads threads,
      ScheduledExecutorService timer,
      Predicate<InetSocketAddress> isTaken) {
    this.peer = peer;
    this.connections = connections;
    this.connector = connector;
    this.threads = threads;
    this.timer = timer;
    this.isTaken = isTaken;
  }

  void start() {
    if (!threads.start(SurvivingTask.loop(this::dial))) {
      ended("no thread can be started to dial it");
    }
  }

  void stop() {
    Socket socket;
    synchronized (this) {
      stopped = true;
      socket = current;
    }
    if (socket != null) {
      Connection.close(socket);
    }
  }

  Optional<String> failure() {
    return failure;
  }

  Optional<InetAddress> host() {
    return host;
  }

  /** Dials once, and serves the connection on this thread until it ends. */
  private void dial() {
    String why;
    try (Socket socket = Connection.unconnected()) {
      int attempt = begin(socket);
      InetSocketAddress configured =
          connections
              .book
              .find(peer)
              .orElseThrow(() -> new IOException("its address is not known"));
      InetSocketAddress address = Connector.lookUp(configured, attempt);
      host = Optional.of(address.getAddress());
      why =
          hasLeftItsAddress(configured, address)
              ? "another member has its address"
              : connectAndServe(socket, connector.allowed(address));
    } catch (ConnectionRejectedException e) {
      connections.meter.refused(e.refusal(), peer, String.valueOf(e.getMessage()));
      why = String.valueOf(e.getMessage());
    } catch (IOException e) {
      why = peer + " cannot be reached: " + ConnectionFailures.describe(e);
      if (Causes.find(e, CertificateException.class).isPresent()) {
        why += "; check the certificates, and that " + PortMixUp.LIST_THE_LOGS_PORT;
      }
      // A removed member is still dialed, and any other service may have its address by now.
      if (!(e instanceof TlsMismatchException) || connections.book.isPresent(peer)) {
        connector.failed(peer, e);
      }
    } catch (RejectedExecutionException e) {
      why = "this member is shutting down";
    }
    ended(why);
  }

  /**
   * A new member often gets the address of a removed one. It would take each dial that is meant for
   * the removed member as a newer connection from here, and close the real one.
   */
  private boolean hasLeftItsAddress(InetSocketAddress configured, InetSocketAddress resolved) {
    AddressBook book = connections.book;
    Stream<String> ofOthers =
        book.all().entrySet().stream()
            .filter(it -> it.getValue().getPort() == configured.getPort())
            .filter(
                it -> it.getKey().equals(connections.options.self()) || book.isPresent(it.getKey()))
            .map(it -> it.getValue().getHostString());
    return !book.isPresent(peer)
        && (isTaken.test(resolved) || ofOthers.anyMatch(configured.getHostString()::equals));
  }

  synchronized boolean isConnectedTo(InetSocketAddress resolved) {
    return opened != 0 && last.filter(reached -> reached.at().equals(resolved)).isPresent();
  }

  /** Registers the socket so that stopping closes it. */
  private synchronized int begin(Socket socket) throws IOException {
    if (stopped) {
      throw new IOException("this member is shutting down");
    }
    current = socket;
    return attempts++;
  }

  private String connectAndServe(Socket socket, InetSocketAddress address)
      throws IOException, ConnectionRejectedException {
    long began = System.nanoTime();
    try {
      connector.connect(socket, address);
    } catch (IOException e) {
      if (ConnectionFailures.isRefused(e, Duration.ofNanos(System.nanoTime() - began))) {
        reportExit(address);
      }
      throw e;
    }
    SocketDeadline deadline =
        SocketDeadline.of(socket, connections.options.timing().hello(), timer);
    Connection connection;
    Hello hello;
    try {
      connection = connector.secure(socket, Optional.of(peer));
      connection.write(connections.identity());
      hello = answer(connection.read(HelloCodec.MOST_BYTES));
    } catch (IOException e) {
      throw deadline.hasPassed() ? new IOException("no hello in time", e) : e;
    } finally {
      deadline.meet();
    }
    connections.validate(hello, Optional.empty());
    if (!hello.who().member().id().equals(peer)) {
      throw new ConnectionRejectedException(
          RejectReason.OTHER_MEMBER,
          hello.who().member()
              + " answered: check its log_replica_id, and the address of member "
              + peer.value());
    }
    connections.cluster.checkAnswer(hello, address.getAddress());
    PeerStream stream = connections.stream(peer, connection, connection::close);
    opened(new Reached(hello.who().member(), address));
    return connections.withLink(
        peer,
        link -> {
          link.dialed(stream, hello.who().member());
          if (connections.isForeign(hello)) {
            link.answeredAsForeign();
          } else {
            connections.learn(peer, hello.addresses());
          }
          return new PeerReader(connections, connection).follow(link, stream);
        });
  }

  /** The TLS handshake has already checked the peer's certificate. */
  private static Hello answer(Packet first) throws IOException, ConnectionRejectedException {
    return switch (first.kind()) {
      case HELLO -> HelloCodec.read(first.content().toArray());
      case REFUSED -> throw new IOException("it refuses: " + first.text());
      default ->
          throw new ConnectionRejectedException(
              RejectReason.NOT_OURS, "it answered without a hello");
    };
  }

  /** Records a successful handshake. */
  private synchronized void opened(Reached reached) {
    opened = System.nanoTime();
    last = Optional.of(reached);
    failure = Optional.empty();
  }

  /** Reports, once, that the member last reached at this address has exited. */
  private void reportExit(InetSocketAddress address) {
    Optional<Reached> gone;
    synchronized (this) {
      gone = last.filter(reached -> reached.at().equals(address));
    }
    if (gone.isPresent() && connections.ended(gone.get().as())) {
      synchronized (this) {
        last = last.filter(reached -> !reached.equals(gone.get()));
      }
    }
  }

  /** Schedules a redial after the connection or attempt has ended. */
  private void ended(String why) {
    failure = Optional.of(why);
    Duration wait;
    synchronized (this) {
      NetworkTiming timing = connections.options.timing();
      boolean lasted = opened != 0 && System.nanoTime() - opened > timing.longestRetry().toNanos();
      failures = lasted ? 0 : Math.min(failures + 1, 30);
      opened = 0;
      current = null;
      if (stopped) {
        return;
      }
      long longest = timing.longestRetry().toMillis();
      long doubled = timing.firstRetry().toMillis() << Math.max(0, Math.min(failures, 20) - 1);
      double part = ThreadLocalRandom.current().nextDouble(0.5, 1);
      wait = Duration.ofMillis((long) (Math.min(longest, doubled) * part));
    }
    try {
      timer.schedule(SurvivingTask.loop(this::start), wait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The timer ends with the network, and dialing with it.
      failure = Optional.of("the network is closed");
    }
  }
}
