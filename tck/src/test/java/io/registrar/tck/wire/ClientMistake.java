package io.registrar.tck.wire;

/** What a storage of {@link MistakenClientProvider} does wrong. */
public enum ClientMistake {
  NONE,
  /** Gives each request the whole timeout. */
  TIMES_EACH_STEP,
  /** Repeats a read that has failed, with the whole timeout. */
  TIMES_EACH_ATTEMPT,
  /** Gives the whole timeout only to the last request that resolves a lost reply. */
  RESOLVES_WITH_A_NEW_TIMEOUT,
  /** Makes all requests under one lock, and waits for it without a deadline. */
  SHARES_ONE_LOCK,
  /** Takes a compacted log for a complete one, as soon as it has an entry again. */
  TRUSTS_A_COMPACTED_LOG,
  /** Asks the server once more as it closes, with the time of a healthy call. */
  SAYS_GOODBYE_WITHOUT_A_TIMEOUT,
  /** Puts the head back to what the last commit wrote. */
  OPEN_RESETS_THE_GUARD,
  /** Leaves a thread when the engine's port refuses an open. */
  REFUSED_OPEN_LEAVES_A_THREAD,
  /** Leaves its first connection when an open fails on the second. */
  CUT_OPEN_LEAVES_A_CONNECTION
}
