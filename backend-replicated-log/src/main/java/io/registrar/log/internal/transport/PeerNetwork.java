package io.registrar.log.internal.transport;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;

/**
 * Carries frames between the members of an ensemble. Frames may be lost, duplicated and reordered.
 * They are never altered, and are always attributed to the member authenticated on their
 * connection.
 *
 * <p>Thread-safe.
 */
public interface PeerNetwork extends AutoCloseable {

  /** Receives frames; called on the network's threads, and must not block. */
  @FunctionalInterface
  interface Receiver {
    void received(MemberId from, Bytes frame);

    /**
     * A member's process has exited: its address refuses connections and none remains open. Called
     * after its last frame and before its successor's first. An exit may go unreported.
     */
    default void ended(Member member) {}
  }

  /**
   * Listens, and begins to dial.
   *
   * @throws IOException it cannot listen; the message names the address
   */
  void start(Receiver receiver) throws IOException;

  /**
   * Sends a frame, or drops it if there is no connection or queue space; the protocol retransmits.
   * Never blocks.
   */
  void send(MemberId to, Bytes frame);

  /** As {@link #send}, for a small frame that should overtake large ones in transit. */
  default void sendUrgent(MemberId to, Bytes frame) {
    send(to, frame);
  }

  /** The members' addresses, including those learned from connected peers. */
  AddressBook addresses();

  /** Closes every connection. Idempotent. */
  @Override
  void close();
}
