package io.registrar.spi.support;

import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One term, renewed by a thread of its own. Its end does not depend on that thread. */
final class CellLeadership implements Leadership {
  private static final Logger LOG = LoggerFactory.getLogger(CellElection.class);

  /** With the waits for calls under way, closing stays within a resignation's five seconds. */
  private static final Duration RELEASE = Duration.ofSeconds(3);

  private static final Duration RETRY = Duration.ofMillis(50);

  private final CellProtocolRunner seat;
  private final CellCalls calls;
  private final long term;
  private final AtomicBoolean resigned = new AtomicBoolean();

  private CellLeadership(CellProtocolRunner seat, CellCalls calls, long term) {
    this.seat = seat;
    this.calls = calls;
    this.term = term;
  }

  static Leadership start(CellProtocolRunner seat, CellCalls calls, long term) {
    CellLeadership leadership = new CellLeadership(seat, calls, term);
    CellCalls.daemon("registrar-cell-lease", leadership::renewUntilEnd).start();
    return leadership;
  }

  @Override
  public boolean awaitEnd(Duration timeout) throws InterruptedException {
    return seat.awaitEnd(term, Deadline.after(timeout));
  }

  /** Not by {@code SurvivingTask}, whose package depends on this one. */
  private void renewUntilEnd() {
    Duration leastPause = Duration.ZERO;
    Throwable failure = null;
    boolean logged = false;
    while (true) {
      try {
        if (failure != null && !logged) {
          logged = logs(failure);
        }
        if (awaitEnd(leastPause) || awaitEnd(seat.untilRenewal())) {
          return;
        }
        leastPause = seat.lease().dividedBy(20);
        renew();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // the term runs out by itself
        return;
      } catch (RuntimeException | Error e) {
        failure = e;
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
  }

  private boolean logs(Throwable failure) {
    try {
      LOG.error("A renewal of the lease at {} has failed; renewals go on", seat.place(), failure);
      return true;
    } catch (RuntimeException | Error heapStillFull) {
      return false;
    }
  }

  private void renew() throws InterruptedException {
    try {
      seat.round(
          calls, limit(seat), Deadline.after(seat.lease()), (state, now) -> state.renew(term, now));
    } catch (StorageException e) {
      if (!awaitEnd(Duration.ZERO) || e instanceof UnavailableException) {
        LOG.warn("The lease at {} could not be renewed: {}", seat.place(), e.getMessage());
      }
    }
  }

  /** After one silent call, a term has time left for another read and write. */
  private static Duration limit(CellProtocolRunner seat) {
    return seat.lease().dividedBy(4);
  }

  @Override
  public void resign() {
    seat.resign(term);
    if (resigned.compareAndSet(false, true) && !calls.isClosed()) {
      release(seat, calls);
    }
  }

  /** Vacates the cell if it holds a void note of this seat. An interrupt does not prevent that. */
  static void release(CellProtocolRunner seat, CellCalls calls) {
    Deadline deadline = Deadline.after(RELEASE);
    boolean interrupted = false;
    String why = "the cell refuses the write";
    try {
      do {
        interrupted |= Thread.interrupted();
        try {
          // A renewal that was under way may get there first.
          CellProtocolRunner.Round round =
              seat.round(calls, limit(seat), deadline, CellProtocol::release);
          if (round.wrote() || !round.triedToWrite()) {
            return;
          }
        } catch (UnavailableException e) {
          why = String.valueOf(e.getMessage());
        }
        Uninterruptibly.sleep(RETRY);
      } while (!deadline.hasPassed());
    } catch (StorageException e) {
      why = String.valueOf(e.getMessage());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    LOG.warn("The lease at {} could not be released, and will expire: {}", seat.place(), why);
  }
}
