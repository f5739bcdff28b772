package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.ValueCodec;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;
import io.registrar.log.paxos.Member;

/** A member's durable progress, observed directly or reported by a peer. */
public record Observation(Member of, DurableProgress progress) {
  public void write(WireWriter out) {
    ValueCodec.write(of, out);
    progress.write(out);
  }

  public static Observation read(WireReader in) throws MalformedException {
    return new Observation(ValueCodec.readMember(in), DurableProgress.read(in));
  }
}
