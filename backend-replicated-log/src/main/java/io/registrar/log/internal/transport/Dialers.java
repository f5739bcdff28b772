package io.registrar.log.internal.transport;

import io.registrar.log.paxos.MemberId;
import java.net.InetAddress;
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

  /** Begins to dial the members that have become known. */
  synchronized void dialKnown() {
    for (MemberId peer : connections.book.all().keySet()) {
      if (!stopped && !peer.equals(connections.options.self()) && !dialers.containsKey(peer)) {
        Dialer dialer = new Dialer(peer, connections, connector, threads, timer);
        dialers.put(peer, dialer);
        dialer.start();
      }
    }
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
