package io.registrar.spi.support;

import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [For backend authors] An election for an engine that has only compare-and-set (rules 8.1 to 8.3).
 * A storage makes one when it opens, and closes it before its connection to the engine.
 *
 * <p>The leader rewrites an {@link ElectionCell} three times in a lease. Others read it every 200
 * ms, or ten times in a lease if that is shorter than two seconds, and take over when it is vacant
 * or has not changed for the leader's lease. Only monotonic clocks are used; at most one candidate
 * leads while no clock runs more than a tenth faster than another. This election cannot name a
 * successor. Thread-safe.
 *
 * @since 1.1.0
 */
public final class CellElection implements Election, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CellElection.class);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration LAST_CALLS = Duration.ofMillis(900);

  private final Lock closing = new ReentrantLock();
  private final CellProtocolRunner seat;
  private final CellCalls asking;

  /** Renewals have threads of their own, so that campaigns and queries cannot delay them. */
  private final CellCalls holding;

  /**
   * Does not call the cell, and starts no thread yet.
   *
   * @param place where the cell is, for messages; without secrets
   * @param lease 100 ms to 1 hour, and at least five times as long as a slow call of the cell.
   *     Candidates may use different leases.
   */
  public CellElection(ElectionCell cell, String place, Duration lease) {
    this.seat =
        new CellProtocolRunner(
            Objects.requireNonNull(cell, "cell"),
            Objects.requireNonNull(place, "place"),
            CellNote.requireLease(lease).truncatedTo(ChronoUnit.MILLIS));
    this.asking = new CellCalls(place);
    this.holding = new CellCalls(place);
  }

  /**
   * {@inheritDoc}
   *
   * <p>The time for which the cell was watched carries over to the next campaign, and so does a bid
   * that was not answered. If no campaign follows, that bid delays the others by up to a lease.
   */
  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    boolean answered = false;
    try {
      do {
        seat.round(asking, seat.lease(), deadline, (state, now) -> state.bid(candidate, now));
        answered = true;
        Optional<Long> term = seat.win(candidate);
        if (term.isPresent()) {
          return Optional.of(CellLeadership.start(seat, holding, term.get()));
        }
      } while (pause(deadline));
    } catch (UnavailableException e) {
      // If the cell has answered before, a last call that the deadline cut short is no outage.
      if (!answered || !deadline.hasPassed()) {
        throw e;
      }
    }
    return Optional.empty();
  }

  /**
   * {@inheritDoc}
   *
   * <p>The cell does not show when it was written. An election that has not read it lately
   * therefore polls it until the holder renews, which takes up to a third of the lease, or for the
   * whole lease if the holder has died. If the timeout ends first, the holder is returned, and the
   * next call continues the wait.
   */
  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    CellProtocol known = look(deadline);
    try {
      while (known.doubtsLeader() && pause(deadline)) {
        known = look(deadline);
      }
    } catch (UnavailableException e) {
      if (!deadline.hasPassed()) {
        throw e;
      }
    }
    return known.leader();
  }

  private CellProtocol look(Deadline deadline) throws StorageException {
    return seat.round(asking, deadline.length(), deadline, (state, now) -> state.rest()).read();
  }

  /** Waits for the next read, and returns whether there is time for it. */
  private boolean pause(Deadline deadline) throws StorageException {
    try {
      seat.pause(deadline.atMost(POLL).atMost(seat.lease().dividedBy(10)));
      return !deadline.hasPassed();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while watching the lease at " + seat.place(), e);
    }
  }

  /**
   * Resigns, and fails current and later calls with {@link io.registrar.spi.ClosedException}.
   * Blocks for at most 5 seconds; a thread in a hung call of the cell ends with it. Idempotent.
   */
  @Override
  public void close() {
    closing.lock();
    try {
      if (holding.isClosed()) {
        return;
      }
      boolean hasWritten = seat.close();
      // End the campaign's calls first, so that the release also finds a bid that was under way.
      boolean ended = asking.close(Deadline.after(LAST_CALLS));
      if (hasWritten) {
        CellLeadership.release(seat, holding);
      }
      if (!holding.close(Deadline.after(LAST_CALLS)) || !ended) {
        LOG.warn("The election at {} was closed while a call of its cell hangs.", seat.place());
      }
    } finally {
      closing.unlock();
    }
  }
}
