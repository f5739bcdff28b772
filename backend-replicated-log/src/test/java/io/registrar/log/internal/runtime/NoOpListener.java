package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.runtime.loop.ReplicaListener;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;

/** A listener that ignores all events. */
public class NoOpListener implements ReplicaListener {
  @Override
  public void reset(Footing footing) {
    // What is read is the replica's status.
  }

  @Override
  public void chosen(Position position, Entry entry, ReplicaEvent.Effect effect) {
    // As above.
  }

  @Override
  public void onDelivery(ReplicaEvent delivery) {
    // As above.
  }

  @Override
  public void onNote(MemberId from, Bytes note) {
    // Nobody is there.
  }

  @Override
  public void ended() {
    // The status tells.
  }
}
