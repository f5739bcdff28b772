package io.registrar.log.internal.runtime;

import io.registrar.internal.base.disk.Presence;
import io.registrar.internal.base.path.GarbledPaths;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.port.Peers;
import io.registrar.log.internal.port.RequestRefusedException;
import io.registrar.log.internal.runtime.loop.LastHeard;
import io.registrar.log.internal.runtime.loop.ReplicaListener;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.internal.runtime.loop.ReplicaSetup;
import io.registrar.log.internal.runtime.monitor.ConnectionMonitor;
import io.registrar.log.internal.runtime.offline.EnsembleFile;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.storage.SegmentSizes;
import io.registrar.log.internal.storage.SegmentedStore;
import io.registrar.log.internal.transport.ClusterIdentity;
import io.registrar.log.internal.transport.NoPeers;
import io.registrar.log.internal.transport.PeerIdentity;
import io.registrar.log.internal.transport.PeerNetwork;
import io.registrar.log.internal.transport.PeerState;
import io.registrar.log.internal.transport.SocketPeerNetwork;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One member of a log: its store, its network, and the replica that runs between them. */
public final class LogNode implements Peers, AutoCloseable {
  private final ReplicaLoop loop;
  private final RecordStore store;
  private final PeerNetwork network;
  private final PeriodicTasks periodicTasks;
  private final SlownessMonitor slowParts;
  private final Optional<ConnectionMonitor> connections;
  private final Pace pace;
  private final boolean noneKnownAtStart;

  private LogNode(
      ReplicaLoop loop,
      RecordStore store,
      PeerNetwork network,
      PeriodicTasks periodicTasks,
      SlownessMonitor slowParts,
      Optional<ConnectionMonitor> connections,
      Pace pace,
      boolean noneKnownAtStart) {
    this.loop = loop;
    this.store = store;
    this.network = network;
    this.periodicTasks = periodicTasks;
    this.slowParts = slowParts;
    this.connections = connections;
    this.pace = pace;
    this.noneKnownAtStart = noneKnownAtStart;
  }

  /**
   * Opens a member, and delivers all stored and newly learned entries to the listener.
   *
   * @throws IOException if the directory is unwritable or in use, the address is taken, or a file
   *     is corrupt; the message says which. Nothing is left open
   */
  public static LogNode open(LogOptions options, ReplicaListener listener) throws IOException {
    return open(options, Optional.empty(), listener, LogNode::refuse, NetworkOptions.FLAGS);
  }

  private static void refuse(ClientRequest request, ClientHandler.Answer answer)
      throws RequestRefusedException {
    throw new RequestRefusedException("this member does not serve clients");
  }

  /**
   * Opens a member that also serves clients on its listening address.
   *
   * @param registry the name that peers are told, if the log holds a registry
   * @throws IOException as {@link #open(LogOptions, ReplicaListener)}
   */
  public static LogNode open(
      LogOptions options,
      Optional<String> registry,
      ReplicaListener listener,
      ClientHandler clients,
      UnaryOperator<String> spelling)
      throws IOException {
    Path directory = options.directory().toAbsolutePath().normalize();
    GarbledPaths.checkStore(directory);
    Path parent = options.memory().toAbsolutePath().getParent();
    if (parent != null && !Presence.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    EnsembleFile memory = EnsembleFile.at(options.memory().toAbsolutePath(), options.beginning());
    SortedSet<MemberId> members = InitialAddresses.members(options, memory);
    RecordStore store =
        SegmentedStore.open(directory, options.self(), SegmentSizes.of(options.self()));
    AtomicReference<ReplicaLoop> running = new AtomicReference<>();
    PeerNetwork network =
        network(
            options,
            new ClusterIdentity(registry, memory.ensemble()),
            clients,
            spelling,
            () ->
                identity(Objects.requireNonNull(running.get(), "the replica is not restored yet")));
    boolean started = false;
    try {
      memory.holdDirectory();
      InitialAddresses initialAddresses =
          new InitialAddresses(options, memory, network.addresses());
      initialAddresses.recall();
      ReplicaConfig config =
          ReplicaConfig.of(options.self(), members).withTiming(options.pace().timing());
      RandomSource entropy = new SecureRandom()::nextLong;
      ReplicaLoop loop =
          ReplicaLoop.restore(
              new ReplicaSetup(config, options.pace().tick(), store, memory, network, entropy),
              listener);
      running.set(loop);
      loop.start();
      started = true;
      listening(network).ifPresent(initialAddresses::listensAt);
      PeriodicTasks periodicTasks = new PeriodicTasks(loop);
      SlownessMonitor slowParts =
          new SlownessMonitor(
              options.self(),
              options.pace(),
              loop.metrics().disk(),
              () -> links(network),
              () -> loop.metrics().peers().holdingBack(),
              spelling);
      Optional<ConnectionMonitor> connections = Optional.empty();
      if (network instanceof SocketPeerNetwork sockets) {
        periodicTasks.add(slowParts);
        ConnectionMonitor monitor = new ConnectionMonitor(loop, sockets, members, spelling);
        connections = Optional.of(monitor);
        periodicTasks.add(() -> monitor.check(System.nanoTime()));
        periodicTasks.start();
      }
      boolean noneKnownAtStart = memory.ensemble().isEmpty() && members.size() == 1;
      return new LogNode(
          loop,
          store,
          network,
          periodicTasks,
          slowParts,
          connections,
          options.pace(),
          noneKnownAtStart);
    } finally {
      if (!started) {
        network.close();
        try {
          store.close();
        } finally {
          memory.close();
        }
      }
    }
  }

  private static PeerNetwork network(
      LogOptions options,
      ClusterIdentity affiliation,
      ClientHandler clients,
      UnaryOperator<String> spelling,
      Supplier<PeerIdentity> identity) {
    if (options.listen().isEmpty()) {
      return new NoPeers();
    }
    InetSocketAddress listen = options.listen().get();
    NetworkOptions networkOptions =
        NetworkOptions.of(
                options.self(), new InetSocketAddress(listen.getHostString(), listen.getPort()))
            .withSecurity(options.security())
            .withSpelling(spelling);
    SocketPeerNetwork network = new SocketPeerNetwork(networkOptions, affiliation, identity);
    network.serve(clients);
    return network;
  }

  private static Map<MemberId, PeerState> links(PeerNetwork network) {
    return network instanceof SocketPeerNetwork sockets ? sockets.counters().peers() : Map.of();
  }

  private static PeerIdentity identity(ReplicaLoop loop) {
    ReplicaStatus status = loop.status();
    return new PeerIdentity(status.member(), status.base().map(LogBase::ensemble));
  }

  private static Optional<InetSocketAddress> listening(PeerNetwork network) {
    return network instanceof SocketPeerNetwork sockets
        ? Optional.of(sockets.listening())
        : Optional.empty();
  }

  @Override
  public Optional<InetSocketAddress> listening() {
    return listening(network);
  }

  @Override
  public boolean noneKnownAtStart() {
    return noneKnownAtStart;
  }

  public ReplicaLoop loop() {
    return loop;
  }

  /** The transport to the other members. */
  public PeerNetwork network() {
    return network;
  }

  /** A live member sends a message twice a second. */
  @Override
  public Duration silence() {
    return Duration.ofSeconds(3).plus(pace.election());
  }

  @Override
  public void eachSecond(Runnable task) {
    periodicTasks.add(task);
  }

  @Override
  public AddressBook addresses() {
    return network.addresses();
  }

  @Override
  public Set<MemberId> known() {
    return loop.metrics().peers().lags().keySet();
  }

  @Override
  public Set<MemberId> onOlderProtocol() {
    return loop.metrics().peers().behind();
  }

  @Override
  public Map<Member, Position> positions(long nanos) throws InterruptedException {
    return loop.peers(nanos).orElse(Map.of());
  }

  @Override
  public Optional<Duration> sinceHeard(EnsembleId ensemble, Member member) {
    return loop.lastHeard().sinceHeard(ensemble, member);
  }

  @Override
  public boolean answers(MemberId member) {
    PeerState link = links(network).get(member);
    Duration limit = Duration.ofSeconds(1).plus(pace.election().dividedBy(2));
    return link != null && link.silentFor().filter(it -> it.compareTo(limit) < 0).isPresent();
  }

  Optional<Path> deletedFile() {
    loop.endIfLockIsTaken(); // an idle leader would otherwise go on serving old records
    // Once this is closed, the next opening may delete obsolete segments.
    return loop.directory().check().or(() -> store.deletedFile().filter(file -> !loop.wasClosed()));
  }

  List<String> warnings() {
    return Stream.concat(
            connections.stream().flatMap(it -> it.warnings().stream()),
            slowParts.describe().stream())
        .toList();
  }

  /** Empty for a member without a network. */
  Optional<ConnectionMonitor> connections() {
    return connections;
  }

  @Override
  public List<MemberId> ofOtherLogs(EnsembleId ours) {
    // Only voters count here: removed members are still dialed, and may have a log of their own.
    Map<MemberId, PeerState> links = links(network);
    Stream<MemberId> dialed =
        loop.status().base().stream()
            .flatMap(base -> base.membership().voters().keySet().stream())
            .filter(
                id ->
                    Optional.ofNullable(links.get(id))
                        .flatMap(PeerState::sinceForeign)
                        .filter(since -> since.compareTo(LastHeard.LATELY) < 0)
                        .isPresent());
    return Stream.concat(loop.lastHeard().ofOtherLogs(ours).stream(), dialed)
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public void sendNote(MemberId to, byte[] note) {
    loop.note(to, note);
  }

  @Override
  public Optional<Instant> certificateValidUntil() {
    return network instanceof SocketPeerNetwork sockets
        ? sockets.certificateValidUntil()
        : Optional.empty();
  }

  /** How many connections were refused or ended at its port, for whatever reason. */
  public long refusedConnections() {
    return network instanceof SocketPeerNetwork sockets
        ? sockets.counters().refused().values().stream().mapToLong(Long::longValue).sum()
        : 0;
  }

  @Override
  public void close() {
    loop.close();
  }
}
