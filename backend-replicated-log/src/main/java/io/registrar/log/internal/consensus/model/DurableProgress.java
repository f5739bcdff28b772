package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.ValueCodec;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;
import io.registrar.log.paxos.Position;

/**
 * The progress of the durable state of an incarnation (one lifetime of a member's disk). A member
 * reports it in every message, and the others record it. It never decreases on an intact disk, so
 * reporting less than was observed means data loss.
 *
 * @param start the latest start
 * @param promised the highest ballot promised
 * @param end the highest position accepted or learned
 */
public record DurableProgress(Start start, Ballot promised, Position end) {
  /** Nothing seen. */
  public static final DurableProgress NONE =
      new DurableProgress(Start.NONE, Ballot.NONE, Position.ZERO);

  /** Whether this is behind the observed progress, which indicates a rolled-back or copied disk. */
  public boolean isBehind(DurableProgress seen) {
    return isStartBehind(seen) || seen.promised.beats(promised) || seen.end.isAfter(end);
  }

  /**
   * Whether a later start or another process with the same start number was observed, or this start
   * began behind the progress observed earlier. Current progress can hide such a loss: a replica
   * promises its own ballots, and may be partitioned from the members that would notice.
   */
  private boolean isStartBehind(DurableProgress seen) {
    return start.number() < seen.start.number()
        || start.number() == seen.start.number() && start.nonce() != seen.start.nonce()
        || start.number() > seen.start.number() && beganBelow(seen);
  }

  private boolean beganBelow(DurableProgress seen) {
    return seen.promised.beats(start.promised()) || seen.end.isAfter(start.end());
  }

  /** The component-wise maximum. Of two starts with the same number, the first seen is kept. */
  public DurableProgress merge(DurableProgress other) {
    return new DurableProgress(
        other.start.number() > start.number() ? other.start : start,
        Ballot.max(promised, other.promised),
        Position.max(end, other.end));
  }

  public void write(WireWriter out) {
    start.write(out);
    promised.write(out);
    ValueCodec.write(end, out);
  }

  public static DurableProgress read(WireReader in) throws MalformedException {
    return new DurableProgress(Start.read(in), Ballot.read(in), ValueCodec.readPosition(in));
  }
}
