package io.registrar.tck.wire;

/** What a {@link BucketStorage} does wrong: mistakes of backends for object stores over HTTP. */
public enum WireMistake {
  NONE,
  /** Looks whether the registry exists, and then creates it without a condition. */
  CREATES_WITHOUT_A_CONDITION,
  /** Takes a page that a clean-up has deleted meanwhile for an empty one. */
  SKIPS_WHAT_IS_GONE,
  /** A feed that loses its connection while it waits goes on from the latest version. */
  WAITS_AGAIN_FROM_NOW,
  /** Closing a session takes back its commit of unknown outcome. */
  CLOSE_UNDOES,
  /** Closing a session sends its commit of unknown outcome again, whoever leads by then. */
  CLOSE_REPLAYS,
  /** Leaves out the values that it has sent in a commit which then failed. */
  SKIPS_WHAT_FAILED,
  /** Leaves out a value that it has once committed under the same key. */
  SKIPS_KNOWN_VALUES,
  /** Waits for a silent host as long as the operating system does. */
  CONNECTS_WITHOUT_A_TIMEOUT,
  /** A read that has lost its connection never returns. */
  HANGS
}
