package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.ValueCodec;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;
import io.registrar.log.paxos.Position;

/**
 * One start of a replica: a number that grows with each start of an incarnation (disk identity),
 * and a random nonce. Two running copies of one directory show the same number with two nonces, or
 * one of them a number that the other has passed. It is synced before the first message leaves.
 *
 * @param number 1 for the first start of an incarnation
 * @param nonce drawn at random
 * @param promised the highest ballot that had been promised before it
 * @param end the highest position that had been accepted or learned before it
 */
public record Start(long number, long nonce, Ballot promised, Position end) {
  /** The value before a replica's first start; lower than every start. */
  public static final Start NONE = new Start(0, 0);

  /** A start with no earlier promise or entry. */
  public Start(long number, long nonce) {
    this(number, nonce, Ballot.NONE, Position.ZERO);
  }

  /** A copy that records the progress made before this start. */
  public Start from(Ballot promised, Position end) {
    return new Start(number, nonce, promised, end);
  }

  @Override
  public String toString() {
    return number + "." + Long.toHexString(nonce);
  }

  void write(WireWriter out) {
    out.i64(number).i64(nonce);
    promised.write(out);
    ValueCodec.write(end, out);
  }

  static Start read(WireReader in) throws MalformedException {
    return new Start(in.natural(), in.i64(), Ballot.read(in), ValueCodec.readPosition(in));
  }
}
