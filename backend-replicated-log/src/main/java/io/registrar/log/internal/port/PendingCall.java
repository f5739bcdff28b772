package io.registrar.log.internal.port;

import io.registrar.log.replica.ReplicaEndedException;

/** A request that the replica works on. One thread awaits it; any thread may cancel it. */
public interface PendingCall {
  /**
   * Waits for the result. On a timeout or an interrupt the call is cancelled, and the result says
   * whether that was in time ({@code WITHDRAWN}) or not ({@code UNKNOWN}). The interrupt flag stays
   * set.
   *
   * @throws ReplicaEndedException the replica has ended, and the outcome is unknown
   */
  CallResult await(long nanos) throws ReplicaEndedException;

  /** Makes {@link #await} return soon. Does not block. */
  void cancel();
}
