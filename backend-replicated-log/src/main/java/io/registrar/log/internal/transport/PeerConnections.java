package io.registrar.log.internal.transport;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.transport.socket.AddressCodec;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.NetworkMeter;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Holds the links to all members and dispatches their incoming packets. Thread-safe. */
final class PeerConnections {
  /**
   * With this many peers connected, an unknown one is refused. A link stops counting when its last
   * connection ends, and {@link #tidy} frees it once the book has dropped its member.
   */
  private static final int MAX_LINKS = AddressBook.MAX_LEARNED;

  final NetworkOptions options;
  final AddressBook book;
  final NetworkMeter meter;
  final JoinCheck cluster;
  private final Supplier<PeerIdentity> self;
  private final HelloCheck helloCheck;
  private final PeerNetwork.Receiver receiver;
  private final ConnectionThreads threads;
  private final Map<MemberId, PeerLink> links = new ConcurrentHashMap<>();

  PeerConnections(
      NetworkOptions options,
      AddressBook book,
      NetworkMeter meter,
      Supplier<PeerIdentity> self,
      JoinCheck cluster,
      PeerNetwork.Receiver receiver,
      ConnectionThreads threads) {
    this.options = options;
    this.book = book;
    this.meter = meter;
    this.self = self;
    this.cluster = cluster;
    this.helloCheck = new HelloCheck(options.self());
    this.receiver = receiver;
    this.threads = threads;
  }

  /** This member's hello, its first packet on every connection. */
  Packet identity() {
    return identity(book.mostNeeded());
  }

  Packet identity(Map<MemberId, InetSocketAddress> addresses) {
    byte[] hello = HelloCodec.write(cluster.hello(addresses));
    return new Packet(Packet.Kind.HELLO, Bytes.of(hello));
  }

  /** Wraps a connection that has completed its handshake. */
  PeerStream stream(MemberId peer, Connection connection, Runnable leave) {
    return new PeerStream(peer, connection, leave, threads, options.limits());
  }

  /** Validates a peer's hello and enforces the limit on links. */
  void validate(Hello hello, Optional<Set<MemberId>> certified) throws ConnectionRejectedException {
    helloCheck.check(hello, certified);
    MemberId claimed = hello.who().member().id();
    boolean known = isKnown(claimed) || existing(claimed).filter(PeerLink::isInUse).isPresent();
    if (!known && links.values().stream().filter(PeerLink::isInUse).count() >= MAX_LINKS) {
      throw new ConnectionRejectedException(
          RejectReason.TOO_MANY_MEMBERS,
          "connections with " + MAX_LINKS + " members are kept already");
    }
  }

  private boolean isKnown(MemberId peer) {
    return book.find(peer).isPresent() || book.isPresent(peer);
  }

  boolean isForeign(Hello hello) {
    return hello.who().isForeignTo(self.get());
  }

  PeerLink link(MemberId peer) {
    return links.computeIfAbsent(peer, id -> new PeerLink(id, meter));
  }

  /** Lends a link to the thread that reads one of its connections; it is not freed meanwhile. */
  <T> T withLink(MemberId peer, Function<PeerLink, T> reading) {
    PeerLink link =
        links.compute(
            peer, (id, before) -> (before == null ? new PeerLink(id, meter) : before).lend());
    try {
      return reading.apply(link);
    } finally {
      link.giveBack();
    }
  }

  /** Tells the book who is connected, and frees the links of members that it has dropped. */
  void tidy() {
    List<PeerLink> connected =
        links.values().stream().filter(it -> it.reach() != PeerState.Reach.NONE).toList();
    book.setConnected(connected.stream().map(PeerLink::peer).collect(Collectors.toSet()));
    connected.forEach(this::learnWhatWasDeclined);
    for (MemberId peer : links.keySet()) {
      links.computeIfPresent(peer, (id, link) -> link.isInUse() || isKnown(id) ? link : null);
    }
  }

  /** A full book declines an address that arrives before the news that its member has joined. */
  private void learnWhatWasDeclined(PeerLink link) {
    link.reported()
        .forEach(
            (member, address) -> {
              if (book.find(member).isEmpty() && book.isPresent(member)) {
                book.learn(link.peer(), Map.of(member, address));
              }
            });
  }

  Optional<PeerLink> existing(MemberId peer) {
    return Optional.ofNullable(links.get(peer));
  }

  Collection<PeerLink> links() {
    return List.copyOf(links.values());
  }

  /**
   * After a refused dial, reports the member as exited unless it is still connected. Returns
   * whether it did.
   */
  boolean ended(Member member) {
    return link(member.id()).ifUnconnected(() -> receiver.ended(member));
  }

  /** Records the addresses reported by a member of this ensemble. */
  void learn(MemberId peer, Map<MemberId, InetSocketAddress> reported) {
    Map<MemberId, InetSocketAddress> others = new LinkedHashMap<>(reported);
    others.remove(options.self());
    link(peer).reported(others);
    book.learn(peer, others);
  }

  /** Sends the most needed addresses to every connected member. */
  void gossip() {
    Packet news = new Packet(Packet.Kind.ADDRESSES, AddressCodec.write(book.mostNeeded()));
    links.values().forEach(link -> link.sendToAll(news));
  }

  /**
   * Dispatches an incoming packet.
   *
   * @throws ConnectionRejectedException the packet is not valid between members
   */
  void received(PeerLink link, PeerStream stream, Packet packet)
      throws ConnectionRejectedException {
    switch (packet.kind()) {
      case FRAME -> {
        meter.framesReceived.increment();
        link.heard(stream);
        receiver.received(stream.peer(), packet.content());
      }
      case PULSE -> {
        if (packet.content().size() > 0) {
          throw new ConnectionRejectedException(
              RejectReason.MALFORMED, "a keepalive with a payload");
        }
      }
      case ADDRESSES -> {
        Map<MemberId, InetSocketAddress> reported = AddressCodec.readWhole(packet.content());
        if (link.isMember(stream)) {
          learn(stream.peer(), reported);
        }
      }
      default ->
          throw new ConnectionRejectedException(
              RejectReason.MALFORMED, "a packet of kind " + packet.kind() + " after the hellos");
    }
    stream.acknowledge();
  }

  /** Validates the identity in a hello. */
  private static final class HelloCheck {
    private final MemberId self;

    HelloCheck(MemberId self) {
      this.self = self;
    }

    /**
     * Checks the hello of an incoming or outgoing connection.
     *
     * @param certified the member ids in the peer's certificate; empty without TLS
     * @throws ConnectionRejectedException if the hello is rejected
     */
    void check(Hello hello, Optional<Set<MemberId>> certified) throws ConnectionRejectedException {
      MemberId claimed = hello.who().member().id();
      if (certified.isPresent() && !certified.get().contains(claimed)) {
        throw new ConnectionRejectedException(
            RejectReason.NOT_CERTIFIED,
            "its certificate is not for member "
                + claimed.value()
                + ": it needs the DNS name member-"
                + claimed.value()
                + " among its subject alternative names");
      }
      if (claimed.equals(self)) {
        throw new ConnectionRejectedException(
            RejectReason.OWN_PLACE,
            "it claims to be member "
                + self.value()
                + ", which is this one: give each master its own log_replica_id, and check the"
                + " addresses");
      }
    }
  }
}
