package io.registrar.log.internal.transport;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Holds the links to all members and dispatches their incoming packets. Thread-safe. */
final class PeerConnections {
  /** The maximum number of linked member ids; an ensemble has far fewer. */
  private static final int MAX_LINKS = AddressBook.MAX_LEARNED;

  final NetworkOptions options;
  final AddressBook book;
  final NetworkMeter meter;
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
      PeerNetwork.Receiver receiver,
      ConnectionThreads threads) {
    this.options = options;
    this.book = book;
    this.meter = meter;
    this.self = self;
    this.helloCheck = new HelloCheck(options.self());
    this.receiver = receiver;
    this.threads = threads;
  }

  /** This member's hello, its first packet on every connection. */
  Packet identity() {
    byte[] hello = HelloCodec.write(new Hello(self.get(), book.all()));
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
    boolean known = links.containsKey(claimed) || book.find(claimed).isPresent();
    if (!known && links.size() >= MAX_LINKS) {
      throw new ConnectionRejectedException(
          RejectReason.TOO_MANY_MEMBERS,
          "connections with " + MAX_LINKS + " members are kept already");
    }
  }

  boolean isForeign(Hello hello) {
    return hello.who().isForeignTo(self.get());
  }

  PeerLink link(MemberId peer) {
    return links.computeIfAbsent(peer, id -> new PeerLink(id, meter));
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
    Map<MemberId, InetSocketAddress> others = new HashMap<>(reported);
    others.remove(options.self());
    book.learn(peer, others);
  }

  /** Sends the address book to every connected member. */
  void gossip() {
    Packet news = new Packet(Packet.Kind.ADDRESSES, AddressCodec.write(book.all()));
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
                + ", which is this one: give each master its own id, and check the addresses");
      }
    }
  }
}
