package io.registrar.log.internal.transport;

import io.registrar.log.paxos.Member;
import java.util.Optional;

/**
 * The state of the link to one member.
 *
 * @param reach which connections are open
 * @param shown the identity in its last hello; empty if it never connected
 * @param framesDropped frames dropped for lack of a connection or queue space
 * @param bytesWaiting bytes queued for it
 * @param failure why the last dial failed; empty after a success
 */
public record PeerState(
    Reach reach,
    Optional<Member> shown,
    long framesDropped,
    long bytesWaiting,
    Optional<String> failure) {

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
