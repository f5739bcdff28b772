package io.registrar.log.sim.endurance;

import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.paxos.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * All that one machine sends. Its connections, two to each peer, share one bandwidth evenly. Each
 * has a bounded queue and keeps its order. An urgent frame takes the second connection while the
 * first is busy, as the real network's do.
 */
final class Uplink {
  /** Takes a frame at the far end. */
  interface Receiver {
    void receive(int to, Bytes frame);
  }

  private static final long MAX_QUEUED = 16 << 20;
  private static final long BUSY = 64 << 10;

  private static final class Connection {
    final int to;
    final Deque<Bytes> queue = new ArrayDeque<>();
    final Deque<Bytes> travelling = new ArrayDeque<>();
    long queued;
    long sentOfFirst;

    Connection(int to) {
      this.to = to;
    }
  }

  private final Cluster cluster;
  private final Receiver receiver;
  private final List<Connection> connections = new ArrayList<>();
  private final Set<Integer> cut = new HashSet<>();
  private boolean sending;

  Uplink(Cluster cluster, int members, Receiver receiver) {
    this.cluster = cluster;
    this.receiver = receiver;
    for (int i = 0; i < 2 * members; i++) {
      connections.add(new Connection(i / 2));
    }
  }

  void send(int to, Output.Outgoing outgoing) {
    boolean overtakes = outgoing.urgent() && connections.get(2 * to).queued > BUSY;
    Connection connection = connections.get(2 * to + (overtakes ? 1 : 0));
    long weight = Conditions.weight(outgoing.frame().size());
    if (connection.queued + weight <= MAX_QUEUED) {
      connection.queue.add(outgoing.frame());
      connection.queued += weight;
      resume();
    }
  }

  /** What is queued stays, as in TCP, until the link is mended or the connections are reset. */
  void cut(int to) {
    cut.add(to);
  }

  void mend(int to) {
    cut.remove(to);
    resume();
  }

  void reset(int to) {
    connections.set(2 * to, new Connection(to));
    connections.set(2 * to + 1, new Connection(to));
  }

  private void resume() {
    if (!sending) {
      sending = true;
      cluster.after(1, this::sendForAMillisecond);
    }
  }

  private void sendForAMillisecond() {
    sending = false;
    long budget = cluster.conditions().bytesAMilli();
    List<Connection> active = active();
    while (!active.isEmpty() && budget >= active.size()) {
      long share = budget / active.size();
      for (Connection connection : active) {
        budget -= advance(connection, share);
      }
      active = active();
    }
    if (!active.isEmpty()) {
      resume();
    }
  }

  private List<Connection> active() {
    return connections.stream().filter(it -> !it.queue.isEmpty() && !cut.contains(it.to)).toList();
  }

  /** Returns how much of its share the connection has used. */
  private long advance(Connection connection, long share) {
    Bytes frame = connection.queue.element();
    long weight = Conditions.weight(frame.size());
    long used = Math.min(share, weight - connection.sentOfFirst);
    connection.sentOfFirst += used;
    if (connection.sentOfFirst == weight) {
      connection.queue.remove();
      connection.queued -= weight;
      connection.sentOfFirst = 0;
      connection.travelling.add(frame);
      // The schedule shuffles what falls on one millisecond, so the frame is chosen on arrival.
      cluster.after(
          cluster.conditions().oneWayMillis(),
          () -> receiver.receive(connection.to, connection.travelling.remove()));
    }
    return used;
  }
}
