package io.registrar.log.internal.transport;

import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * The first packet that each member sends.
 *
 * @param who the sender
 * @param addresses the addresses it knows, including its own
 */
record Hello(PeerIdentity who, Map<MemberId, InetSocketAddress> addresses) {}
