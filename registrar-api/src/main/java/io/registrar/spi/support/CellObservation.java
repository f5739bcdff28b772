package io.registrar.spi.support;

import io.registrar.spi.Candidate;
import java.util.Optional;

/**
 * What a process last saw in the cell, and for how long that has provably been there.
 *
 * @param note empty if the cell was absent
 * @param before when the last call that found something else was sent; it was written afterwards
 * @param since when the first reply with this note came; it was written before
 * @param until when the last call that found it was sent; it was still there afterwards
 */
record CellObservation(Optional<CellNote> note, long before, long since, long until) {
  private static final long LONG_AGO = -CellNote.LONGEST_LEASE.toNanos();
  static final CellObservation NONE = new CellObservation(Optional.empty(), LONG_AGO, 0, LONG_AGO);

  CellObservation after(Optional<CellNote> found, long asked, long now) {
    return found.equals(note)
        ? new CellObservation(note, before, since, asked)
        : new CellObservation(found, until, now, asked);
  }

  /** Whether the note was written less than its lease before the last call. */
  boolean isRecent() {
    return note.filter(it -> until - before < it.lease().toNanos()).isPresent();
  }

  /** The holder, unless the note has outlasted its writer's lease, whatever the reader's own is. */
  Optional<Candidate> holder() {
    return note.filter(it -> until - since < it.lease().toNanos()).flatMap(CellNote::holder);
  }
}
