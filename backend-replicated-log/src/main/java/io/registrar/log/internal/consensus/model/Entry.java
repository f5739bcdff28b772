package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;
import io.registrar.log.paxos.Bytes;

/**
 * The value chosen at a log position.
 *
 * @param tag identifies the proposal
 * @param content the proposed content
 */
public record Entry(ProposalTag tag, Content content) {
  /** The binary form, as it is stored and sent. */
  public Bytes encode() {
    WireWriter out = new WireWriter();
    write(out);
    return out.finish();
  }

  public void write(WireWriter out) {
    tag.write(out);
    content.write(out);
  }

  public static Entry read(WireReader in) throws MalformedException {
    return new Entry(ProposalTag.read(in), Content.read(in));
  }
}
