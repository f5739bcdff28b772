package io.registrar.log.paxos;

/** [For embedders] A replica's lifecycle state. */
public enum Phase implements Coded {
  /** Has no log or bootstrap record. It may bootstrap, recover, or wait to be added. */
  EMPTY(0),
  /** Holds a bootstrap record that is not yet known to be held by all members. */
  HOLDING(1),
  /** Learns chosen entries, but does not vote. */
  LEARNING(2),
  /** Votes. */
  VOTING(3),
  /**
   * Stopped permanently, or must restart as a new incarnation. Neither sends nor handles messages.
   */
  STOPPED(4);

  private final int code;

  Phase(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }
}
