package io.registrar.tck.wire;

/** What a {@link ScriptedStorage} does wrong: mistakes of backends for servers such as Redis. */
public enum ServerMistake {
  NONE,
  /** Its feeds fail once the engine has lost the script that {@code open} loaded. */
  FEED_LOADS_ITS_SCRIPT_ONCE,
  /** Its election fails once the engine has lost the script that {@code open} loaded. */
  ELECTION_LOADS_ITS_SCRIPT_ONCE,
  /** Its cell replaces by a read and an unconditional write. */
  REPLACES_IN_TWO_STEPS,
  /** Its lease counts from the reply to the campaign. */
  WINS_FROM_THE_REPLY,
  /** Its lease counts from the reply to a renewal. */
  RENEWS_FROM_THE_REPLY,
  /** It takes batches of 16 MiB, and writes them to a socket that has a timeout only for reads. */
  WRITES_WITHOUT_A_TIMEOUT,
  /** It opens on a server that does not sync. */
  IGNORES_THAT_NOTHING_IS_SYNCED,
  /** Closing a session deletes the parts of a large commit that has not arrived yet. */
  CLOSE_DELETES_LARGE_PARTS
}
