package io.registrar.log.internal.transport.socket;

/** Why a connection was rejected or terminated. */
public enum RejectReason {
  /** It uses another protocol, or an unsupported later version. */
  NOT_OURS,
  /** It belongs to another ensemble. */
  OTHER_ENSEMBLE,
  /** One of the two has no log, and their registries' names or their lists of members differ. */
  OTHER_CLUSTER,
  /** It claims this member's id. */
  OWN_PLACE,
  /** Another member answered than the one that was dialed. */
  OTHER_MEMBER,
  /** Its certificate does not name the member that it claims to be. */
  NOT_CERTIFIED,
  /** Its handshake timed out, or it disconnected before completing it. */
  NO_HELLO,
  /** It was evicted because too many connections had not completed their handshake. */
  TOO_MANY_STRANGERS,
  /** The limit on linked member ids is reached. */
  TOO_MANY_MEMBERS,
  /** The limit on concurrent client requests is reached. */
  TOO_MANY_REQUESTS,
  /** A message over the limit. */
  OVERSIZED,
  /** An invalid or unexpected packet. */
  MALFORMED
}
