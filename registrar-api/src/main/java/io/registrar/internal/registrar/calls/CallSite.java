package io.registrar.internal.registrar.calls;

/**
 * Whose code a call runs. {@code docs/operations.md} says what follows if the application's code
 * blocks or throws; the comments here add the rare cases, and the calls of a storage.
 *
 * <p>A blocked call's stack is logged again each minute, for at most three threads of one site. A
 * pause of the whole process does not count as blocking. A call that is still blocked from an
 * earlier term is warned of, but does not put a new term out of order. However short the store
 * timeout is, an operation must have run for 1 s, and any other call for 5 s, before it puts the
 * leader out of order.
 */
public enum CallSite {
  OPERATION("an operation"),
  CALLBACK("a callback on an outcome"),
  /**
   * If it blocks, a master that is taking over is out of order after 5 s. A standby stays out of
   * order until the call returns, because its next takeover would call the observer again.
   */
  OBSERVER("a RegistrarObserver"),
  CODEC("the decoding of a record"),
  STAMP("the stamp function or codec of an expiring type"),
  /**
   * If it blocks beyond its term, this process lets no record of that type expire until the call
   * has returned, even in a later term.
   */
  ON_EXPIRY("an operation on expiry"),
  LEADER_LISTENER("the LeaderListener"),
  PERIODIC_TASK("the leader's periodic task"),
  FAILOVER_LISTENER("the FailoverListener"),
  WATCH_LISTENER("a watch's listener"),
  /**
   * It counts as blocked 5 s after the call's own timeout. A takeover or term that waits for it is
   * then given up, and a standby is out of order. A standby repeats a read that has thrown. An
   * unchecked exception while the master opens the storage, takes over or commits ends the elector.
   */
  STORAGE("the storage"),
  /**
   * It counts as blocked 5 s after the call's own timeout. A standby is then out of order, but no
   * term ends. If {@code campaign} throws, the standby stands for election again. If {@code
   * awaitEnd} throws, the lease counts as lost. If {@code resign} throws, the lease is left to
   * expire.
   */
  ELECTION("the election"),
  /**
   * If it blocks for 5 s or throws, the master warns and goes on without the answer. An {@link
   * UnsupportedOperationException} only means that the storage lacks the method.
   */
  DIAGNOSIS("the storage's deletedFile, whyUnwritable or whyLost"),
  /**
   * A takeover that waits for it is given up after the store timeout plus 5 s. A standby that
   * cannot write its witness is out of order.
   */
  WITNESS("the witness's disk"),
  /** Writes wait for it on purpose, so it does not count as blocking. */
  LAST_COPY("a move's last copy");

  private final String words;

  CallSite(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }
}
