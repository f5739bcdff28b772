package io.registrar.log.internal.transport;

import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Performs the handshake for incoming member connections. Thread-safe. */
final class PeerHandshake {
  private final PeerConnections board;
  private final ConnectionLimiter gate;
  private final ScheduledExecutorService timer;

  PeerHandshake(PeerConnections board, ConnectionLimiter gate, ScheduledExecutorService timer) {
    this.board = board;
    this.gate = gate;
    this.timer = timer;
  }

  /**
   * Completes a member's handshake, then reads its connection on this thread until it ends.
   *
   * @param certified the member ids in its certificate; empty without TLS
   * @throws ConnectionRejectedException the hello is rejected
   * @throws IOException the peer disconnected
   */
  void welcome(
      Socket accepted, Connection connection, Packet first, Optional<Set<MemberId>> certified)
      throws IOException, ConnectionRejectedException {
    Hello hello = HelloCodec.read(first.content().toArray());
    board.vet(hello, certified);
    MemberId peer = hello.who().member().id();
    boolean foreign = board.isForeign(hello);
    gate.admit(accepted);
    // Send our hello first: a registered stream may be written to immediately.
    connection.write(board.identity());
    PeerStream stream = board.stream(peer, connection, () -> gate.dismiss(accepted));
    PeerLink link = board.link(peer);
    if (foreign) {
      visit(hello, link, stream, connection);
    } else {
      link.accepted(stream, hello.who().member());
      board.learn(peer, hello.addresses());
    }
    new PeerReader(board, connection).follow(link, stream);
    // Lets the peer read our reason for closing; returns at once if the peer closed.
    connection.drain();
  }

  /**
   * Briefly reads from a member of another ensemble. If it were rejected outright, a replica that
   * bootstrapped alone could not learn that another ensemble includes it.
   */
  private void visit(Hello hello, PeerLink link, PeerStream stream, Connection connection) {
    String ensemble = hello.who().ensemble().map(Object::toString).orElse("none");
    String why = "it belongs to ensemble " + ensemble + ", and this member to another";
    String whom = hello.who().member() + " at " + connection.remote();
    board.meter.refused(RejectReason.OTHER_ENSEMBLE, whom, why);
    link.visited(stream);
    long moment = board.options.timing().hello().toMillis();
    timer.schedule(() -> stream.end(why), moment, TimeUnit.MILLISECONDS);
  }
}
