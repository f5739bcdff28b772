package io.registrar.log.internal.transport;

import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of the link to one member.
 *
 * @param reach which connections are open
 * @param shown the identity in its last hello; empty if it never connected
 * @param framesDropped frames dropped for lack of a connection or queue space
 * @param bytesWaiting bytes queued for it
 * @param bytesUnacknowledged bytes written to it that are not known to have arrived
 * @param failure why the last dial failed; empty after a success
 * @param silentFor the time since bytes last came from it; empty without a connection
 * @param roundTrip the shortest recent time until a packet was acknowledged; zero if not known
 * @param queueTime that time for the latest packet, which may have been large or behind large ones
 */
public record PeerState(
    Reach reach,
    Optional<Member> shown,
    long framesDropped,
    long bytesWaiting,
    long bytesUnacknowledged,
    Optional<String> failure,
    Optional<Duration> silentFor,
    Duration roundTrip,
    Duration queueTime) {

  /** The most bytes under way to any of these members; empty unless all have both connections. */
  public static OptionalLong backlog(Collection<MemberId> members, Map<MemberId, PeerState> links) {
    long most = 0;
    for (MemberId member : members) {
      PeerState link = links.get(member);
      if (link == null || link.reach != Reach.BOTH) {
        return OptionalLong.empty();
      }
      most = Math.max(most, link.bytesWaiting + link.bytesUnacknowledged);
    }
    return OptionalLong.of(most);
  }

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
