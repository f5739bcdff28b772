package io.registrar.log.internal.transport;

import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * The first packet that each member sends.
 *
 * @param who the sender
 * @param addresses the addresses it knows, including its own
 * @param registry its registry's name; a log without a registry sends none
 */
record Hello(
    PeerIdentity who, Map<MemberId, InetSocketAddress> addresses, Optional<String> registry) {
  /** Whether there are two names, and they differ. */
  boolean namesAnotherThan(Optional<String> name) {
    return registry.isPresent() && name.isPresent() && !registry.equals(name);
  }
}
