package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.consensus.wire.WireReader;
import io.registrar.log.internal.consensus.wire.WireWriter;

/** What an acceptor has accepted: an entry under a ballot. */
public record Vote(Ballot ballot, Entry entry) {
  public void write(WireWriter out) {
    ballot.write(out);
    entry.write(out);
  }

  public static Vote read(WireReader in) throws MalformedException {
    return new Vote(Ballot.read(in), Entry.read(in));
  }
}
