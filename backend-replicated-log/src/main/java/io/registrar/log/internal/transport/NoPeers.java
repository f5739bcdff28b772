package io.registrar.log.internal.transport;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;

/** The network of a member that is alone: it needs no port. */
public final class NoPeers implements PeerNetwork {
  private final AddressBook addresses = new AddressBook();

  @Override
  public void start(Receiver receiver) {
    // There are no peers to receive from.
  }

  @Override
  public void send(MemberId to, Bytes frame) {
    // There are no peers to send to.
  }

  @Override
  public AddressBook addresses() {
    return addresses;
  }

  @Override
  public void close() {
    // Nothing was opened.
  }
}
