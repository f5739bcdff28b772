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
 * A founding record: the proposal to begin an ensemble. Votes begin once somebody has seen that
 * every member named in it holds this very record.
 *
 * @param ensemble drawn at random for this attempt
 * @param attempt from 1; a member without a log never goes back to a lower one, unless a member
 *     that already votes shows that it has begun
 * @param membership every member, with the incarnation that it showed; since {@link Position#ZERO}
 */
public record BootstrapRecord(EnsembleId ensemble, long attempt, Membership membership) {
  /** What the log that it founds stands on. */
  public LogBase base() {
    return new LogBase(ensemble, new Position(1), membership, 0, 0);
  }

  /** Who has drawn it: the first to know whether all hold it, so that it begins nowhere before. */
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
          "a founding membership chosen at " + founding.membership.since());
    }
    return founding;
  }

  /** What a log stands on that has never been cut. */
  public Footing footing() {
    return new Footing(base(), Position.ZERO);
  }
}
