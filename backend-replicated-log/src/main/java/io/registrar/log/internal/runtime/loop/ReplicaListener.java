package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;

/**
 * The application's callbacks. The replica's thread calls them in log order, and they must not
 * block. A request completes only after its callback has returned.
 */
public interface ReplicaListener {
  /**
   * Discards all state; the entries from the start of this footing follow. Called at startup and
   * after a snapshot was fetched.
   */
  void reset(Footing footing);

  /** Delivers the next entry, and whether it took effect. */
  void chosen(Position position, Entry entry, ReplicaEvent.Effect effect);

  /**
   * Delivers everything except entries: request results (before the caller wakes), the end of a
   * lease, notices, and the replica's stop.
   */
  void onDelivery(ReplicaEvent delivery);

  /** Delivers a note from a member of this log ({@link ReplicaLoop#note}). It is not validated. */
  void onNote(MemberId from, Bytes note);

  /** Whether messages of other logs are to be kept from the replica now, so that none stops it. */
  default boolean ignoresOtherLogs() {
    return false;
  }

  /** The replica has ended. Always the last call, even after a failure. */
  void ended();
}
