package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;

/**
 * Uniquely identifies a proposal: entries with equal tags are the same entry. So a commit notice
 * needs only the tag, and a proposer that lost its ballot recognises its own entry.
 *
 * @param nonce of the {@link Start} that made the entry
 * @param number counts the entries of that start
 */
public record ProposalTag(long nonce, long number) {
  @Override
  public String toString() {
    return Long.toHexString(nonce) + ":" + number;
  }

  public void write(WireWriter out) {
    out.i64(nonce).i64(number);
  }

  public static ProposalTag read(WireReader in) throws MalformedException {
    return new ProposalTag(in.i64(), in.natural());
  }
}
