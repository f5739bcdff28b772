package io.registrar.log.internal.port;

import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;

/**
 * A client's request to a member. The response is a sequence of parts, whose format the {@link
 * ClientHandler} defines.
 */
public sealed interface ClientRequest {

  /** The member's status, in one part. */
  record Status() implements ClientRequest {}

  /** The whole state at one version: as many parts as it takes. */
  record ReadState() implements ClientRequest {}

  /**
   * Streams every change after a version until the client disconnects.
   *
   * @param version at least 0
   */
  record ReadChanges(long version) implements ClientRequest {
    /** Rejects a negative version. */
    public ReadChanges {
      if (version < 0) {
        throw new IllegalArgumentException("versions begin with 0, not " + version);
      }
    }
  }

  /** The member list, in one part. */
  record ListMembers() implements ClientRequest {}

  /**
   * Adds a learner. The response has one text part per step.
   *
   * @param address where it listens
   */
  record AddMember(MemberId member, InetSocketAddress address) implements ClientRequest {}

  /** Promotes a learner that has caught up. The response has one text part per step. */
  record PromoteMember(MemberId member) implements ClientRequest {}

  /** Removes a voter. The response has one text part per step. */
  record RemoveMember(MemberId member) implements ClientRequest {}
}
