package io.registrar.log.internal.transport;

import java.time.Duration;
import java.util.Optional;

/**
 * The state of the link to one member.
 *
 * @param reach which connections are open
 * @param framesDropped frames dropped for lack of a connection or queue space
 * @param bytesWaiting bytes queued for it
 * @param failure why the last dial failed; empty after a success
 * @param silentFor the time since bytes last came from it; empty without a connection
 * @param roundTrip the shortest recent time until a packet was acknowledged; zero if not known
 * @param queueTime that time for the latest packet, which may have been large or behind large ones
 * @param sinceForeign the time since the last answer to a dial, if that came from another ensemble
 */
public record PeerState(
    Reach reach,
    long framesDropped,
    long bytesWaiting,
    Optional<String> failure,
    Optional<Duration> silentFor,
    Duration roundTrip,
    Duration queueTime,
    Optional<Duration> sinceForeign) {

  /** The open connections to a member. Both ends dial, and one connection is enough. */
  public enum Reach {
    /** No connection. */
    NONE,
    /** Only the outgoing connection. */
    DIALED,
    /** Only the incoming connection. */
    ACCEPTED,
    /** Both connections. */
    BOTH
  }
}
