package io.registrar.log.internal.consensus.leader;

/** Why a replica wants to coordinate, from the weakest reason to the strongest. */
enum Claim {
  /** It stands for election. */
  CAMPAIGN,
  /** A read waits for a position that nobody seems to decide. */
  READ,
  /** It has a proposal for which no caller waits. */
  LEFTOVER,
  /** A session commits or confirms. It may have been fenced without knowing. */
  SESSION,
  /** A caller acquires a session, or an operator changes the members. */
  TAKEOVER
}
