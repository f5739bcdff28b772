package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.ValueCodec;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;

/**
 * A ballot, totally ordered: by round, then by proposer. It includes the proposer's incarnation
 * (disk identity) and process start, so ballots are unique even among copies of one directory
 * (Paxos Made Simple, section 2.2: "different proposers choose their numbers from disjoint sets").
 *
 * @param round grows; 0 only in {@link #NONE}
 * @param proposer the proposing member
 * @param nonce of the {@link Start} that proposes
 */
public record Ballot(long round, Member proposer, long nonce) implements Comparable<Ballot> {
  /** An acceptor's initial promise, lower than every real ballot. */
  public static final Ballot NONE =
      new Ballot(0, new Member(new MemberId(1), new Incarnation(0)), 0);

  @Override
  public int compareTo(Ballot other) {
    if (round != other.round) {
      return Long.compare(round, other.round);
    }
    int byProposer = proposer.compareTo(other.proposer);
    return byProposer != 0 ? byProposer : Long.compareUnsigned(nonce, other.nonce);
  }

  /** Whether this is greater than the other. */
  public boolean beats(Ballot other) {
    return compareTo(other) > 0;
  }

  /** The greater of two. */
  public static Ballot max(Ballot a, Ballot b) {
    return a.beats(b) ? a : b;
  }

  @Override
  public String toString() {
    return equals(NONE) ? "none" : round + "@" + proposer;
  }

  public void write(WireWriter out) {
    out.i64(round);
    ValueCodec.write(proposer, out);
    out.i64(nonce);
  }

  public static Ballot read(WireReader in) throws MalformedException {
    return new Ballot(in.counter(), ValueCodec.readMember(in), in.i64());
  }
}
