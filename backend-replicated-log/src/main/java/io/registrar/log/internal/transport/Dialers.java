package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.Connector;
import io.registrar.log.paxos.MemberId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;

/** A dialer for each member whose address is known. Thread-safe. */
final class Dialers {
  private final PeerConnections connections;
  private final Connector connector;
  private final ConnectionThreads threads;
  private final ScheduledExecutorService timer;
  private final Map<MemberId, Dialer> dialers = new HashMap<>();
  private boolean stopped;

  Dialers(
      PeerConnections connections,
      Connector connector,
      ConnectionThreads threads,
      ScheduledExecutorService timer) {
    this.connections = connections;
    this.connector = connector;
    this.threads = threads;
    this.timer = timer;
  }

  /**
   * Begins to dial the members that have become known, and stops dialing those that are forgotten.
   */
  synchronized void dialKnown() {
    Set<MemberId> known = connections.book.all().keySet();
    dialers.entrySet().stream()
        .filter(it -> !known.contains(it.getKey()))
        .forEach(it -> it.getValue().stop());
    dialers.keySet().retainAll(known);
    for (MemberId peer : known) {
      if (!stopped && !peer.equals(connections.options.self()) && !dialers.containsKey(peer)) {
        Dialer dialer =
            new Dialer(peer, connections, connector, threads, timer, this::isConnectedTo);
        dialers.put(peer, dialer);
        dialer.start();
      }
    }
  }

  private synchronized boolean isConnectedTo(InetSocketAddress resolved) {
    return dialers.values().stream().anyMatch(dialer -> dialer.isConnectedTo(resolved));
  }

  synchronized Set<MemberId> peers() {
    return Set.copyOf(dialers.keySet());
  }

  /** Why the last dial failed; empty if it succeeded or the member is not dialed. */
  synchronized Optional<String> failure(MemberId peer) {
    return Optional.ofNullable(dialers.get(peer)).flatMap(Dialer::failure);
  }

  /** What the member's host name last resolved to, if it ever did. */
  synchronized Optional<InetAddress> host(MemberId peer) {
    return Optional.ofNullable(dialers.get(peer)).flatMap(Dialer::host);
  }

  /** Closes the outgoing connections and stops dialing. */
  void stop() {
    Set<Dialer> all;
    synchronized (this) {
      stopped = true;
      all = Set.copyOf(dialers.values());
    }
    all.forEach(Dialer::stop);
  }
}
