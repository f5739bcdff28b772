package io.registrar.log.internal.runtime.monitor;

import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.internal.runtime.monitor.MajorityMonitor.Search;
import io.registrar.log.internal.transport.PeerState;
import io.registrar.log.internal.transport.SocketPeerNetwork;
import io.registrar.log.internal.transport.socket.PortMixUp;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a member's connections to the checks that warn of missing ones. It only reports: no
 * decision depends on it. One thread checks, and any may read.
 */
public final class ConnectionMonitor {
  private final ReplicaLoop loop;
  private final SocketPeerNetwork network;
  private final SortedSet<MemberId> configured;
  private final Optional<LoopbackListener> loopback;
  private final TlsMismatches tls;
  private final UnconnectedVoters unconnected;
  private final MajorityMonitor majority;
  private final UnaryOperator<String> spelling;
  private volatile List<String> mixUps = List.of();

  /**
   * @param configured the members known on opening; used until the replica has a log
   */
  public ConnectionMonitor(
      ReplicaLoop loop,
      SocketPeerNetwork network,
      SortedSet<MemberId> configured,
      UnaryOperator<String> spelling) {
    this.loop = loop;
    this.network = network;
    this.configured = configured;
    this.spelling = spelling;
    MemberId self = loop.status().member().id();
    this.loopback = LoopbackListener.at(network.listening(), self, spelling);
    this.tls = new TlsMismatches(self, () -> network.certificateValidUntil().isPresent(), spelling);
    this.unconnected = new UnconnectedVoters(self, this::describeMissing, spelling);
    this.majority = new MajorityMonitor(self, this::describeMissing, spelling, System.nanoTime());
  }

  public void check(long now) {
    ReplicaStatus status = loop.status();
    Map<MemberId, PeerState> peers = network.counters().peers();
    Search search = Search.of(status, configured, peers);
    Map<MemberId, PeerState> members = members(search.all(), peers);
    loopback.ifPresent(it -> it.check(() -> elsewhere(members)));
    tls.check(members);
    // A voter names the members that it misses anyway.
    mixUps =
        status.votes()
            ? List.of()
            : search.missing().stream()
                .map(id -> "there is no connection with " + describeMissing(id))
                .filter(PortMixUp::isNamedIn)
                .toList();
    unconnected.check(status.votes() ? search.missing() : Set.of(), now);
    majority.check(search, loop.metrics().peers().disks(), causes().findFirst(), now);
  }

  /** Empty once the replica has ended, since the checks end with it. */
  public List<String> warnings() {
    if (loop.status().hasEnded()) {
      return List.of();
    }
    return Stream.of(
            causes(), mixUps.stream(), network.warnings().stream(), unconnected.warnings().stream())
        .flatMap(some -> some)
        .toList();
  }

  /** The known causes of missing connections, each with its remedy. */
  private Stream<String> causes() {
    return Stream.of(tls.warning(), loopback.flatMap(LoopbackListener::warning))
        .flatMap(Optional::stream);
  }

  /** What to do, if new disks rule out a majority. */
  public Optional<String> lostDisks() {
    return loop.status().hasEnded()
        ? Optional.empty()
        : loop.metrics().peers().disks().loss().map(loss -> LossAdvice.of(loss, spelling));
  }

  public int unconnectedVoters() {
    return loop.status().hasEnded() ? 0 : unconnected.warnings().size();
  }

  /** Only voters and learners count: the network also goes on dialing removed members. */
  private Map<MemberId, PeerState> members(Set<MemberId> voters, Map<MemberId, PeerState> peers) {
    Set<MemberId> known = loop.metrics().peers().lags().keySet();
    return peers.entrySet().stream()
        .filter(peer -> voters.contains(peer.getKey()) || known.contains(peer.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private List<PeerState.Reach> elsewhere(Map<MemberId, PeerState> members) {
    return members.entrySet().stream()
        .filter(peer -> network.isElsewhere(peer.getKey()))
        .map(peer -> peer.getValue().reach())
        .toList();
  }

  private String describeMissing(MemberId id) {
    PeerState state = network.counters().peers().get(id);
    return "member "
        + id.value()
        + network.addresses().find(id).map(at -> " at " + MemberAddress.write(at)).orElse("")
        + (state == null
            ? " (its address is not known)"
            : state.failure().map(why -> " (" + why + ")").orElse(""));
  }
}
