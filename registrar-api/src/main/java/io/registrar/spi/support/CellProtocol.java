package io.registrar.spi.support;

import io.registrar.spi.Candidate;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * One process's part in the election, as plain functions of what it saw and when. Times are
 * nanoseconds of its own clock, from 0, and never go back. A write is decided straight after {@link
 * #saw}, and is conditional on the tag of that read. The rules:
 *
 * <ol>
 *   <li>No two writes are equal, so an unchanged note means that nothing was written.
 *   <li>A process bids only if the cell has no holder, if it has watched one note for the whole
 *       lease that the note names, or if the note is void.
 *   <li>It leads on proof that its note was written, by a reply or by a read, until nine tenths of
 *       a lease after it <em>sent</em> that note. The last tenth is for clocks whose rates differ.
 *   <li>It renews after a third of a lease.
 *   <li>A term ends when its time is up, when it resigns, or when a read begun in it finds the note
 *       gone. All that the process has sent until then is void, whenever it arrives.
 *   <li>A release replaces only a void note of its own.
 * </ol>
 *
 * @param stamp of the last note sent
 * @param voidUpTo the stamp up to which its notes are void
 */
record CellProtocol(
    UUID self,
    Duration lease,
    CellObservation seen,
    long stamp,
    long voidUpTo,
    Optional<Held> held) {

  /**
   * A term.
   *
   * @param number the stamp of the note that won it
   * @param proven the stamp of its latest note that is known to have been written
   */
  record Held(long number, Candidate candidate, long won, long proven) {}

  /** The next state, and what to write. */
  record Step(CellProtocol next, Optional<CellNote> write) {}

  static CellProtocol start(UUID self, Duration lease) {
    return new CellProtocol(self, lease, CellObservation.NONE, 0, 0, Optional.empty());
  }

  /** After a read, or a write that is known to have succeeded, sent at {@code asked}. */
  CellProtocol saw(Optional<CellNote> note, long asked, long now) {
    return at(now).with(seen.after(note, asked, now)).judgeTerm(asked);
  }

  private CellProtocol judgeTerm(long asked) {
    if (held.isEmpty()) {
      return this;
    }
    Held term = held.get();
    Optional<CellNote> own = own().filter(note -> !isVoid(note));
    if (own.isEmpty()) {
      // An earlier read may be answered late, with what the cell held before the term.
      return asked > term.won ? end() : this;
    }
    return with(
        new Held(term.number, term.candidate, term.won, Math.max(term.proven, own.get().stamp())));
  }

  /** Begins a term if the note last seen is this candidate's bid, and still good. */
  CellProtocol win(Candidate candidate, long now) {
    return own()
        .filter(note -> held.isEmpty() && !isVoid(note) && now < endOf(note.stamp()))
        .filter(note -> note.holder().equals(Optional.of(candidate)))
        .map(note -> with(new Held(note.stamp(), candidate, now, note.stamp())))
        .orElse(this);
  }

  Step bid(Candidate candidate, long now) {
    return held.isEmpty() && leader().isEmpty() ? write(Optional.of(candidate), now) : rest();
  }

  Step renew(long term, long now) {
    boolean due = leftOf(term, now) > 0 && untilRenewal(now) <= 0 && own().isPresent();
    return due ? write(held.map(Held::candidate), now) : rest();
  }

  Step release(long now) {
    boolean owed = own().filter(this::isVoid).flatMap(CellNote::holder).isPresent();
    return owed ? write(Optional.empty(), now) : rest();
  }

  CellProtocol resign(long term) {
    return held.filter(it -> it.number == term).isPresent() ? end() : this;
  }

  /** Ends the term, if any, and withdraws all bids. */
  CellProtocol end() {
    return new CellProtocol(self, lease, seen, stamp, stamp, Optional.empty());
  }

  /** Who may still lead, by the last read. */
  Optional<Candidate> leader() {
    return own().filter(this::isVoid).isPresent() ? Optional.empty() : seen.holder();
  }

  /** Whether {@link #leader} may have died more than a lease ago, for all that was seen. */
  boolean doubtsLeader() {
    return leader().isPresent() && !seen.isRecent();
  }

  /** How long the term lasts without a renewal; 0 or less once it has ended. */
  long leftOf(long term, long now) {
    return held.filter(it -> it.number == term).map(it -> endOf(it.proven) - now).orElse(0L);
  }

  long untilRenewal(long now) {
    return held.map(it -> it.proven + lease.toNanos() / 3 - now).orElse(0L);
  }

  private CellProtocol at(long now) {
    return held.filter(it -> now >= endOf(it.proven)).isPresent() ? end() : this;
  }

  private long endOf(long sent) {
    return sent + lease.toNanos() / 10 * 9;
  }

  private Optional<CellNote> own() {
    return seen.note().filter(note -> note.writer().equals(self));
  }

  private boolean isVoid(CellNote own) {
    return own.stamp() <= voidUpTo;
  }

  private Step write(Optional<Candidate> holder, long now) {
    long next = Math.max(stamp + 1, now); // a clock may be coarse
    return new Step(
        new CellProtocol(self, lease, seen, next, voidUpTo, held),
        Optional.of(new CellNote(self, next, lease, holder)));
  }

  Step rest() {
    return new Step(this, Optional.empty());
  }

  private CellProtocol with(CellObservation sighting) {
    return new CellProtocol(self, lease, sighting, stamp, voidUpTo, held);
  }

  private CellProtocol with(Held term) {
    return new CellProtocol(self, lease, seen, stamp, voidUpTo, Optional.of(term));
  }
}
