package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.ValueCodec;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;

/**
 * A proposal to create an ensemble. Voting begins once some member has seen that every member named
 * in it holds this exact record.
 *
 * @param ensemble generated at random for this attempt
 * @param attempt from 1; a member without a log never goes back to a lower one, unless a member
 *     that already votes shows that it has begun
 * @param membership every member, with the incarnation that it showed; since {@link Position#ZERO}
 */
public record BootstrapRecord(EnsembleId ensemble, long attempt, Membership membership) {
  /** The base of the new log. */
  public LogBase base() {
    return new LogBase(ensemble, new Position(1), membership, 0, 0);
  }

  /**
   * The record's proposer. It is the first to learn that all hold it, so it begins voting first.
   */
  public Member founder() {
    return membership.members().get(0);
  }

  public void write(WireWriter out) {
    ValueCodec.write(ensemble, out);
    out.i64(attempt);
    ValueCodec.write(membership, out);
  }

  public static BootstrapRecord read(WireReader in) throws MalformedException {
    BootstrapRecord founding =
        new BootstrapRecord(
            ValueCodec.readEnsembleId(in), in.natural(), ValueCodec.readMembership(in));
    if (founding.membership.since().value() != 0) {
      throw new MalformedException(
          "bootstrap membership must be at position 0, not " + founding.membership.since());
    }
    return founding;
  }

  /** The starting point of a log that has never been truncated. */
  public Footing footing() {
    return new Footing(base(), Position.ZERO);
  }
}
