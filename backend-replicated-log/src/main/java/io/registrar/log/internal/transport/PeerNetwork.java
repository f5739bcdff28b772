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

  /** Who takes the frames; called on the network's threads, and must not block. */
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
   * Sends when there is a connection and room in its queue, else forgets the frame: the protocol
   * asks again. Never blocks.
   */
  void send(MemberId to, Bytes frame);

  /** Where the members are; what it learns from connected peers is added. */
  AddressBook addresses();

  /** Closes every connection. Idempotent. */
  @Override
  void close();
}
