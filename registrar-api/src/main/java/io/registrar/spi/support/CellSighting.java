package io.registrar.spi.support;

import io.registrar.spi.Candidate;
import java.util.Optional;

/**
 * What a process last saw in the cell, and for how long that has provably been there.
 *
 * @param note empty if the cell was absent
 * @param since when the first reply with this note came; it was written before
 * @param until when the last call that found it was sent; it was still there afterwards
 */
record CellSighting(Optional<CellNote> note, long since, long until) {
  static final CellSighting NONE = new CellSighting(Optional.empty(), 0, 0);

  CellSighting after(Optional<CellNote> found, long asked, long now) {
    return new CellSighting(found, found.equals(note) ? since : now, asked);
  }

  /** The holder, unless the note has outlasted its writer's lease, whatever the reader's own is. */
  Optional<Candidate> holder() {
    return note.filter(it -> until - since < it.lease().toNanos()).flatMap(CellNote::holder);
  }
}
