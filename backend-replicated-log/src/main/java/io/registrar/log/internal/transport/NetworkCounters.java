package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.MemberId;
import java.util.Map;
import java.util.SortedMap;

/**
 * A snapshot of the network's counters and state.
 *
 * @param refused rejected or terminated connections, by reason
 * @param framesReceived frames passed to the receiver
 * @param framesDropped frames not sent for lack of a connection or queue space
 * @param strangers open connections that have not completed the handshake
 * @param connections open accepted connections, including strangers
 * @param peers the state of each known member
 */
public record NetworkCounters(
    Map<RejectReason, Long> refused,
    long framesReceived,
    long framesDropped,
    int strangers,
    int connections,
    SortedMap<MemberId, PeerState> peers) {}
