package io.registrar.log.internal.transport;

import io.registrar.internal.base.net.ThisMachine;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.transport.client.ClientHandshake;
import io.registrar.log.internal.transport.socket.ConnectionLimiter;
import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.Connector;
import io.registrar.log.internal.transport.socket.NetworkMeter;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.Transport;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link PeerNetwork} over long-lived TCP connections, with or without TLS. See {@code
 * backend-replicated-log/docs/network.md}, and {@link PeerLink} for the rules between two members.
 *
 * <p>Frames reach the receiver on the thread that read them, and {@link #send} writes on the
 * calling thread unless that could block. {@link #close} waits for the network's threads, so a
 * receiver must not call it.
 */
public final class SocketPeerNetwork implements PeerNetwork {
  private static final Logger LOG = LoggerFactory.getLogger(SocketPeerNetwork.class);
  private static final long CLOSE_SECONDS = 5;

  private final NetworkOptions options;
  private final AddressBook book = new AddressBook();
  private final Supplier<PeerIdentity> self;
  private final NetworkMeter meter = new NetworkMeter();
  private final ConnectionThreads threads;
  private final ScheduledExecutorService timer;
  private final ConnectionLimiter limiter;
  private final ClusterWarnings warnings;
  private final JoinCheck cluster;
  private @Nullable ClientHandler requests;
  private volatile @Nullable ClientHandshake clients;
  private @Nullable PeerServer server;
  private volatile @Nullable PeerConnections connections;
  private volatile @Nullable Dialers dialers;
  private volatile @Nullable Transport transport;
  private boolean closed;

  /**
   * Creates a network without starting it.
   *
   * @param self called for each new connection, on any thread; must not block
   */
  public SocketPeerNetwork(
      NetworkOptions options, ClusterIdentity affiliation, Supplier<PeerIdentity> self) {
    this(options, affiliation, self, InetAddress::getAllByName);
  }

  SocketPeerNetwork(
      NetworkOptions options,
      ClusterIdentity affiliation,
      Supplier<PeerIdentity> self,
      AddressComparison.Resolver resolver) {
    this.options = options;
    this.self = self;
    String name = "log-net-m" + options.self().value();
    this.threads = new ConnectionThreads(name);
    ScheduledThreadPoolExecutor beats = Daemons.scheduler(Daemons.numbered(name + "-timer"));
    beats.setRemoveOnCancelPolicy(true);
    this.timer = beats;
    this.limiter = new ConnectionLimiter(options.limits(), options.timing(), meter, timer);
    this.warnings = new ClusterWarnings(options, affiliation.registry());
    // A caller that waits for look-ups must still get its answer in time.
    AddressComparison comparison =
        new AddressComparison(resolver, threads, options.timing().hello().dividedBy(3));
    this.cluster = new JoinCheck(affiliation, self, book, comparison, warnings);
  }

  /**
   * Sets the handler for client requests. Without one, clients are rejected.
   *
   * @throws IllegalStateException it has been started
   */
  public synchronized void serve(ClientHandler answering) {
    if (closed || connections != null) {
      throw new IllegalStateException(
          "the client handler must be set before the network is started");
    }
    requests = answering;
  }

  @Override
  public synchronized void start(Receiver receiver) throws IOException {
    if (closed || connections != null) {
      throw new IllegalStateException("the network is already started or closed");
    }
    Transport secured =
        Transport.of(options.security(), Optional.of(options.self()), options.spelling());
    transport = secured;
    secured.checkListen(options.listen());
    PeerConnections peerConnections =
        new PeerConnections(options, book, meter, self, cluster, receiver, threads);
    ClientHandler answering = requests;
    if (answering != null) {
      clients =
          new ClientHandshake(
              answering,
              limiter,
              meter,
              options.limits().clients(),
              Daemons.numbered("log-net-m" + options.self().value() + "-client"));
    }
    ConnectionHandshake handshake =
        new ConnectionHandshake(
            secured,
            limiter,
            meter,
            new PeerHandshake(peerConnections, limiter, timer),
            Optional.ofNullable(clients));
    try {
      server = PeerServer.start(options, limiter, handshake, threads);
    } catch (IOException e) {
      close();
      throw e;
    }
    Connector connector = new Connector(secured, options.timing());
    Dialers newDialers = new Dialers(peerConnections, connector, threads, timer);
    connections = peerConnections;
    dialers = newDialers;
    book.watch(
        () -> {
          newDialers.dialKnown();
          peerConnections.gossip();
        });
    long beat = Math.max(1, options.timing().pulse().toMillis() / 2);
    timer.scheduleWithFixedDelay(this::beat, beat, beat, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(secured::recheck, 1, 1, TimeUnit.SECONDS);
    newDialers.dialKnown();
  }

  @Override
  public void send(MemberId to, Bytes frame) {
    send(to, frame, PeerLink::send);
  }

  @Override
  public void sendUrgent(MemberId to, Bytes frame) {
    send(to, frame, PeerLink::sendUrgent);
  }

  private void send(MemberId to, Bytes frame, BiConsumer<PeerLink, Bytes> how) {
    PeerConnections connected = connections;
    Optional<PeerLink> link = connected == null ? Optional.empty() : connected.existing(to);
    if (frame.size() > options.limits().frameBytes()) {
      meter.tooLarge(to, frame.size(), options.limits().frameBytes());
    } else if (link.isPresent()) {
      how.accept(link.get(), frame);
    } else {
      meter.framesDropped.increment();
    }
  }

  @Override
  public AddressBook addresses() {
    return book;
  }

  /** The bound address, with the actual port if 0 was requested. Available only after the start. */
  public synchronized InetSocketAddress listening() {
    if (server == null) {
      throw new IllegalStateException("the network does not listen");
    }
    return server.address();
  }

  /**
   * Whether this peer was last sought on another machine. It looks up no name, since that could
   * block.
   */
  public boolean isElsewhere(MemberId peer) {
    Dialers dialed = dialers;
    return dialed != null
        && dialed
            .host(peer)
            .filter(at -> !at.isLoopbackAddress() && ThisMachine.lacks(at))
            .isPresent();
  }

  /** The expiry of this member's certificate, if it has one. */
  public Optional<Instant> certificateValidUntil() {
    Transport secured = transport;
    return secured == null ? Optional.empty() : secured.validUntil();
  }

  /** The peers lately refused as of another cluster, and the connected ones of another name. */
  public List<String> warnings() {
    Map<MemberId, PeerState> peers = counters().peers();
    return warnings.current(
        id -> peers.containsKey(id) && peers.get(id).reach() != PeerState.Reach.NONE,
        System.nanoTime());
  }

  /** A snapshot of the traffic counters and peer states. */
  public NetworkCounters counters() {
    SortedMap<MemberId, PeerState> peers = new TreeMap<>();
    PeerConnections connected = connections;
    Dialers dialed = dialers;
    if (connected != null && dialed != null) {
      dialed.peers().forEach(connected::link);
      for (PeerLink link : connected.links()) {
        peers.put(link.peer(), link.state(dialed.failure(link.peer())));
      }
    }
    return new NetworkCounters(
        meter.refusals(),
        meter.framesReceived.sum(),
        meter.framesDropped.sum(),
        limiter.strangers(),
        limiter.connections(),
        Collections.unmodifiableSortedMap(peers));
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (dialers != null) {
      dialers.stop();
    }
    if (connections != null) {
      connections.links().forEach(link -> link.end("this member is shutting down"));
    }
    try {
      if (server != null) {
        server.close();
      }
    } catch (IOException e) {
      LOG.warn("The log's port could not be closed: {}", e.toString());
    }
    if (transport != null) {
      transport.close();
    }
    limiter.close();
    timer.shutdownNow();
    threads.close();
    try {
      if (clients != null) {
        clients.close(CLOSE_SECONDS);
      }
      timer.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
      threads.await(CLOSE_SECONDS);
    } catch (InterruptedException e) {
      // Shutdown has been requested everywhere, and completes without this wait.
      Thread.currentThread().interrupt();
    }
  }

  private void beat() {
    limiter.sweep();
    PeerConnections connected = connections;
    if (connected != null) {
      connected.links().forEach(link -> link.beat(options.timing()));
      connected.tidy();
    }
    ClientHandshake answering = clients;
    if (answering != null) {
      answering.beat();
    }
  }
}
