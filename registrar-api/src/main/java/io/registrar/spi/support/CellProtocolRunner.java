package io.registrar.spi.support;

import io.registrar.spi.Candidate;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.CellProtocol.Held;
import io.registrar.spi.support.CellProtocol.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Runs the {@link CellProtocol} against a cell and the clock. The clock is read under the lock, so
 * that a term which one thread has seen end cannot be extended by another. The cell is called
 * outside it. Thread-safe.
 */
final class CellProtocolRunner {
  private final ElectionCell cell;
  private final String place;
  private final Duration lease;
  private final long origin = System.nanoTime();
  private CellProtocol state;
  private boolean closed;

  /** How a round ended; {@code read} is the state after its read. */
  record Round(CellProtocol read, boolean triedToWrite, boolean wrote) {}

  CellProtocolRunner(ElectionCell cell, String place, Duration lease) {
    this.cell = cell;
    this.place = place;
    this.lease = lease;
    this.state = CellProtocol.start(UUID.randomUUID(), lease);
  }

  /**
   * Reads, decides, and writes if so decided.
   *
   * @param limit each call's timeout; one that the deadline cuts short may still finish
   */
  Round round(
      CellCalls calls, Duration limit, Deadline deadline, BiFunction<CellProtocol, Long, Step> rule)
      throws StorageException {
    long asked = now();
    Optional<ElectionCell.Tagged> found =
        calls.call("read", deadline.atMost(limit), () -> cell.read(limit));
    Optional<CellNote> note =
        found.isEmpty()
            ? Optional.empty()
            : Optional.of(CellNoteCodec.decode(found.get().bytes(), place));
    CellProtocol informed;
    Step step;
    synchronized (this) {
      long now = now();
      informed = state.saw(note, asked, now);
      step = rule.apply(informed, now);
      become(step.next());
    }
    if (step.write().isEmpty()) {
      return new Round(informed, false, false);
    }
    byte[] bytes = CellNoteCodec.encode(step.write().get());
    boolean wrote =
        calls.call(
            "write",
            deadline.atMost(limit),
            () ->
                found.isEmpty()
                    ? cell.create(bytes, limit)
                    : cell.replace(found.get().tag(), bytes, limit));
    if (wrote) {
      synchronized (this) {
        become(state.saw(step.write(), asked, now()));
      }
    }
    return new Round(informed, true, wrote);
  }

  /** The number of the term that this call has begun, if any. */
  synchronized Optional<Long> win(Candidate candidate) throws ClosedException {
    requireOpen();
    if (state.held().isPresent()) {
      return Optional.empty();
    }
    become(state.win(candidate, now()));
    return state.held().map(Held::number);
  }

  synchronized boolean awaitEnd(long term, Deadline deadline) throws InterruptedException {
    for (long left = state.leftOf(term, now()); left > 0; left = state.leftOf(term, now())) {
      if (deadline.hasPassed()) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, deadline.leftNanos()));
    }
    return true;
  }

  synchronized Duration untilRenewal() {
    return Duration.ofNanos(state.untilRenewal(now()));
  }

  synchronized void resign(long term) {
    become(state.resign(term));
  }

  /** Waits for the next look at the cell. */
  synchronized void pause(Deadline deadline) throws InterruptedException, ClosedException {
    while (!closed && !deadline.hasPassed()) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline.leftNanos());
    }
    requireOpen();
  }

  /** Ends the term and withdraws all bids; true if a note of its own may be in the cell. */
  synchronized boolean close() {
    closed = true;
    become(state.end());
    return state.stamp() > 0;
  }

  String place() {
    return place;
  }

  Duration lease() {
    return lease;
  }

  private void requireOpen() throws ClosedException {
    if (closed) {
      throw CellCalls.closed(place);
    }
  }

  private void become(CellProtocol next) {
    state = closed ? next.end() : next;
    notifyAll();
  }

  private long now() {
    return System.nanoTime() - origin;
  }
}
