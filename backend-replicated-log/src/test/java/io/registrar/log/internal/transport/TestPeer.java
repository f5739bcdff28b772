package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.NetworkLimits;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A network with a mailbox, on a free port of the loopback address. */
public final class TestPeer implements AutoCloseable {
  public static final EnsembleId OURS = new EnsembleId(1, 1);

  /** Quick to notice and to dial again, and patient enough for a busy machine. */
  static final NetworkTiming QUICK =
      new NetworkTiming(
          Duration.ofMillis(100),
          Deadline.scaled(Duration.ofSeconds(3)),
          Deadline.scaled(Duration.ofSeconds(3)),
          Duration.ofMillis(20),
          Duration.ofMillis(200));

  public record ReceivedFrame(MemberId from, Bytes frame) {}

  public final MemberId id;
  public final SocketPeerNetwork network;
  public final BlockingQueue<ReceivedFrame> mailbox = new LinkedBlockingQueue<>();
  final BlockingQueue<Member> ended = new LinkedBlockingQueue<>();

  volatile Runnable onEnded = () -> {};

  private TestPeer(
      NetworkOptions options,
      Optional<EnsembleId> ensemble,
      ClusterIdentity affiliation,
      AddressComparison.Resolver resolver) {
    this.id = options.self();
    Member member = new Member(id, new Incarnation(100 + id.value()));
    this.network =
        new SocketPeerNetwork(
            options, affiliation, () -> new PeerIdentity(member, ensemble), resolver);
  }

  private final class Receiving implements PeerNetwork.Receiver {
    @Override
    public void received(MemberId from, Bytes frame) {
      mailbox.add(new ReceivedFrame(from, frame));
    }

    @Override
    public void ended(Member member) {
      ended.add(member);
      onEnded.run();
    }
  }

  public static NetworkOptions options(int id, int port) {
    return NetworkOptions.of(new MemberId(id), loopback(port)).withTiming(QUICK);
  }

  static NetworkOptions limited(NetworkOptions all, NetworkLimits limits) {
    return new NetworkOptions(
        all.self(), all.listen(), all.security(), limits, all.timing(), all.spelling());
  }

  public static TestPeer start(int id) throws IOException {
    return start(options(id, 0), Optional.of(OURS));
  }

  public static TestPeer start(NetworkOptions options, Optional<EnsembleId> ensemble)
      throws IOException {
    return start(options, ensemble, ClusterIdentity.NONE, InetAddress::getAllByName);
  }

  static TestPeer start(
      NetworkOptions options,
      Optional<EnsembleId> ensemble,
      ClusterIdentity affiliation,
      AddressComparison.Resolver resolver)
      throws IOException {
    TestPeer peer = new TestPeer(options, ensemble, affiliation, resolver);
    peer.network.start(peer.new Receiving());
    peer.network.addresses().put(peer.id, peer.address());
    return peer;
  }

  public InetSocketAddress address() {
    return network.listening();
  }

  public void knows(TestPeer other) {
    network.addresses().put(other.id, other.address());
  }

  /** Waits until each reaches the other over both connections. */
  public static void awaitBoth(TestPeer... peers) {
    Deadline deadline = Deadline.after(Duration.ofSeconds(60));
    for (TestPeer one : peers) {
      for (TestPeer other : peers) {
        if (one != other) {
          deadline.await(
              one.id + " and " + other.id + " are connected, not " + one.network.counters(),
              () -> one.reach(other) == PeerState.Reach.BOTH);
        }
      }
    }
  }

  public PeerState.Reach reach(TestPeer other) {
    Map<MemberId, PeerState> peers = network.counters().peers();
    PeerState state = peers.get(other.id);
    return state == null ? PeerState.Reach.NONE : state.reach();
  }

  /** Sends again and again until it arrives: a frame may be lost, and who waits asks again. */
  public static void awaitDelivery(TestPeer from, TestPeer to, String text) {
    Bytes frame = bytes(text);
    Deadline deadline = Deadline.after(Duration.ofSeconds(60));
    boolean[] arrived = {false};
    while (!arrived[0]) {
      if (deadline.hasPassed()) {
        throw new AssertionError(
            from.id + " cannot reach " + to.id + ": " + from.network.counters());
      }
      from.network.send(to.id, frame);
      arrived[0] = to.receives(from, frame, Duration.ofMillis(50));
    }
  }

  /** Whether this letter comes within a time; others before it are thrown away. */
  public boolean receives(TestPeer from, Bytes frame, Duration within) {
    long end = System.nanoTime() + within.toNanos();
    try {
      ReceivedFrame next = mailbox.poll(within.toNanos(), TimeUnit.NANOSECONDS);
      while (next != null && !next.equals(new ReceivedFrame(from.id, frame))) {
        next = mailbox.poll(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
      }
      return next != null;
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  public long refused(RejectReason why) {
    return network.counters().refused().getOrDefault(why, 0L);
  }

  public static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
  }

  public static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Override
  public void close() {
    network.close();
  }
}
