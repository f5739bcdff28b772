package io.registrar.log.internal.transport;

/** Why a connection was rejected or terminated. */
public enum RejectReason {
  /** Its first bytes are not ours: another protocol, or a later version that we do not speak. */
  NOT_OURS,
  /** It belongs to another ensemble. */
  OTHER_ENSEMBLE,
  /** It claims this member's id. */
  OWN_PLACE,
  /** Another member answered than the one that was dialed. */
  OTHER_MEMBER,
  /** Its certificate does not name the member that it claims to be. */
  NOT_CERTIFIED,
  /** It did not introduce itself in time, or left before. */
  NO_HELLO,
  /** It made room for a newer connection: too many had not introduced themselves. */
  TOO_MANY_STRANGERS,
  /** The limit on linked member ids is reached. */
  TOO_MANY_MEMBERS,
  /** More clients' requests at a time than we serve. */
  TOO_MANY_REQUESTS,
  /** A message over the limit. */
  OVERSIZED,
  /** An invalid or unexpected packet. */
  MALFORMED
}
