package io.registrar.log.paxos;

/**
 * [For embedders] Why a replica has stopped permanently. An operator must decide how to proceed.
 */
public enum StopReason implements Coded {
  /** Another incarnation has replaced this one. */
  REPLACED(0),
  /** The membership no longer includes this member id. */
  REMOVED(1),
  /** Its member id belongs to an earlier incarnation that is still alive. */
  NOT_ADMITTED(2),
  /** Another process runs under this incarnation and has started later. */
  SUPERSEDED(3),
  /** It bootstrapped an ensemble alone, but another ensemble includes it or its members. */
  FOUNDED_ALONE(4),
  /** The only member has lost its log. Restore a backup, or explicitly start a new log. */
  LOST_ALONE(5);

  private final int code;

  StopReason(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }
}
