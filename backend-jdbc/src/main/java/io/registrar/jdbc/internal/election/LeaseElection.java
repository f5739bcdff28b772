package io.registrar.jdbc.internal.election;

import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.jdbc.internal.connection.PollIntervals;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;

/**
 * A lease election in which candidates poll. Thread-safe.
 *
 * <p>At most one candidate believes that it holds the lease. A standby takes it when it has expired
 * (rule 1), and before that only by rules 5 and 6:
 *
 * <ol>
 *   <li>The lease is one row ({@link LeaseTable}), with a number and an end by the server's clock.
 *       A bid is one conditional write, which raises the number and sets the end one period ahead.
 *       It succeeds only if the lease has expired, or still has the end that the bid names under
 *       rule 5 or 6. So each number has one winner. A bid that stalls may go by an earlier time,
 *       which never makes a lease look expired too soon.
 *   <li>A renewal sets the end one period ahead, but only while the row has the holder's number and
 *       has not expired. So none succeeds after another's bid has. A renewal may stall in the
 *       server after it has read the clock, while the holder renews on another connection. So a
 *       renewal moves the end back only if it read the clock after that end was written, which
 *       means that the clock was set back. Every successful renewal changes the end, as rule 6
 *       requires.
 *   <li>The holder ({@link LeaseLeadership}) believes for nine tenths of a period from when it sent
 *       its last successful bid or renewal, which is before the server timed it. So its belief ends
 *       before the row expires, whatever any thread waits for. An ended belief never resumes.
 *   <li>A holder releases only its own number, and only after its belief has ended. A lease that no
 *       campaign collects is released too ({@link LeaseBid}).
 *   <li>A candidate may replace an unexpired lease that has its own id and address, if nobody uses
 *       it: this process has stopped believing in that number, or a bid has failed and may have won
 *       it unnoticed.
 *   <li>A candidate may replace a lease whose end it has seen unchanged for ten of its own periods
 *       ({@link LeaseMonitor}), as after the server's clock was set back. The write that set this
 *       end was sent before it was seen, so the belief has ended by rule 3, provided that the
 *       holder's period is at most ten times the candidate's. Up to thirty times, a holder is safe
 *       only while its renewals arrive on time.
 * </ol>
 *
 * <p>No master's time of day matters. Rules 3 and 6 assume that the holder's monotonic clock loses
 * at most a tenth against the server's clock and the candidate's monotonic one. That fails if the
 * server's clock jumps ahead, or the holder's stands still while its machine is suspended. The
 * rules also assume that the row never goes back to an earlier value, as it may in a restore or a
 * failover of the database, and that no two processes share both id and address.
 *
 * <p>There is one exception: {@link #depose} ends the lease of a leader that is taken for dead,
 * unless it renews within the notice. Fencing alone protects the records then, whenever an
 * assumption fails, and while an elector on a busy machine goes on leading as it tries to regain an
 * ended lease ({@code LeaseKeeper}).
 */
public final class LeaseElection implements Election, OpenRegistry.Resource {
  static final Duration POLL_INTERVAL = PollIntervals.DEFAULT.lease();

  /** Then the lease is left to expire, or a candidate that never hears a reply would block all. */
  private static final int MOST_RETAKES = 3;

  private final OpenRegistry storage;
  private final Database database;
  private final Duration lease;
  private final LeaseTable leases;
  private final TakeoverCheck check;
  private final PollAlarm alarm = new PollAlarm();

  /** By candidate, the bid that no campaign has tried to collect yet. It may be under way. */
  private final Map<Candidate, LeaseBid> bids = new ConcurrentHashMap<>();

  /**
   * By candidate, how many bids have failed since its last win. A failed bid for a free lease
   * restarts the count at 1. Such a candidate may hold the lease without knowing (rule 5).
   */
  private final Map<Candidate, Integer> unanswered = new ConcurrentHashMap<>();

  /** The last lease that any candidate has won here, kept after its end for rule 5. */
  private volatile Optional<LeaseLeadership> lastWon = Optional.empty();

  public LeaseElection(OpenRegistry storage) {
    this.storage = storage;
    this.database = storage.database();
    this.lease = database.settings().lease();
    this.leases = new LeaseTable(database.dialect(), database.registry(), lease);
    this.check = new TakeoverCheck(database);
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    long begun = System.nanoTime();
    try {
      long heard;
      do {
        heard = alarm.rings();
        Optional<LeaseBid> bid = bid(candidate, begun, deadline);
        if (bid.isPresent() && isAnswered(bid.get(), deadline)) {
          bids.remove(candidate, bid.get());
          Optional<LeaseLeadership> won = bid.get().collect();
          if (won.isPresent()) {
            return Optional.of(won.get());
          }
        }
      } while (!pause(heard, deadline));
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(
          "interrupted while waiting for the lease at " + database.address(), e);
    }
  }

  /** The candidate's bid from an earlier campaign, or a new one if the lease can be had. */
  private Optional<LeaseBid> bid(Candidate candidate, long begun, Deadline deadline)
      throws StorageException, InterruptedException {
    storage.requireOpen();
    LeaseBid earlier = bids.get(candidate);
    if (earlier != null) {
      return Optional.of(earlier);
    }
    // Read first: a bid is a write, and waiting candidates poll constantly. A dead connection hangs
    // silently, so limit the wait to one lease, not the whole campaign.
    Optional<LeaseTable.Held> held = ask("campaign", deadline.atMost(lease), leases::read);
    if (!check.awaitPassed(begun, deadline)) {
      return Optional.empty();
    }
    if (held.isPresent() && !isLeftOver(held.get(), candidate) && !leases.isAbandoned(held.get())) {
      check.beginIfDue(); // only while it waits, so that no login delays a failover
      return Optional.empty();
    }
    String thread = "registrar-jdbc-bid-" + database.registry();
    return Optional.of(
        bids.computeIfAbsent(candidate, it -> LeaseBid.start(thread, () -> take(it, held))));
  }

  /**
   * Whether the lease is the candidate's own, and unused (rule 5). The name alone does not show
   * that, because another process may share it.
   */
  private boolean isLeftOver(LeaseTable.Held held, Candidate candidate) {
    int lost = unanswered.getOrDefault(candidate, 0);
    return held.holder().equals(candidate)
        && ((lost > 0 && lost <= MOST_RETAKES)
            || UnreleasedLeases.contain(database, held.leaseNumber())
            || lastWon
                .filter(last -> last.leaseNumber() == held.leaseNumber() && last.hasEnded())
                .isPresent());
  }

  private Optional<LeaseLeadership> take(Candidate candidate, Optional<LeaseTable.Held> held)
      throws StorageException {
    // Taken before the request (rule 3).
    long asked = System.nanoTime();
    // Allow half the lease, so that one renewal still fits.
    Deadline deadline = Deadline.after(lease.dividedBy(2));
    OptionalLong leaseNumber;
    try {
      leaseNumber =
          ask(
              "take the lease (the limit is half of "
                  + database.settings().spelling().of("jdbc_lease")
                  + ")",
              deadline,
              handle -> leases.take(handle, candidate, held));
    } catch (StorageException e) {
      unanswered.merge(candidate, 1, (before, one) -> held.isPresent() ? before + one : one);
      throw e;
    }
    if (leaseNumber.isEmpty()) {
      return Optional.empty();
    }
    unanswered.remove(candidate);
    UnreleasedLeases.forget(database);
    LeaseLeadership won =
        storage.track(
            new LeaseLeadership(database, leases, candidate, leaseNumber.getAsLong(), asked));
    lastWon = Optional.of(won);
    won.start(storage::untrack);
    return Optional.of(won);
  }

  private boolean isAnswered(LeaseBid bid, Deadline deadline)
      throws StorageException, InterruptedException {
    while (!bid.answered()
        .await(pauseOf(deadline.left(), POLL_INTERVAL).toNanos(), TimeUnit.NANOSECONDS)) {
      storage.requireOpen();
      if (deadline.hasPassed()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    return ask("leader", Deadline.after(timeout), leases::read)
        .filter(held -> !leases.isAbandoned(held))
        .map(LeaseTable.Held::holder);
  }

  @Override
  public Optional<String> identify(Leadership own) {
    return own instanceof LeaseLeadership won ? Optional.of(won.identity()) : Optional.empty();
  }

  @Override
  public void renew(Leadership own) {
    if (own instanceof LeaseLeadership won) {
      won.renewNow();
    }
  }

  @Override
  public boolean depose(String identity, Duration notice, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    // Not the campaign's last poll: a renewal since then may be older than the leader's death.
    Optional<LeaseTable.Held> seen =
        ask("read the lease", deadline, leases::read)
            .filter(
                held -> LeaseTable.identity(held.holder(), held.leaseNumber()).equals(identity));
    if (seen.isPresent()) {
      try {
        TimeUnit.NANOSECONDS.sleep(deadline.atMost(notice).leftNanos());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UnavailableException(
            "interrupted before ending the lease at " + database.address(), e);
      }
      if (!ask("end the lease", deadline, handle -> leases.endUnrenewed(handle, seen.get()))) {
        return false;
      }
    }
    alarm.ring();
    return true;
  }

  private <T> T ask(
      String tried, Deadline deadline, BoundedConnection.Call<Handle, T, RuntimeException> call)
      throws StorageException {
    storage.requireOpen();
    try (BoundedConnection connection = database.borrow(deadline)) {
      return connection.query(deadline, call);
    } catch (SQLException e) {
      StorageException failure = storage.failed(tried, deadline, e);
      if (failure.isTurnedAway()) { // a candidate waits for a right that it lacks
        database.renewPool();
        throw new UnavailableException(String.valueOf(failure.getMessage()), failure);
      }
      throw failure;
    }
  }

  /** Pauses between polls, and returns whether no time is left for another. */
  private boolean pause(long heard, Deadline deadline)
      throws StorageException, InterruptedException {
    if (alarm.await(heard, pauseOf(deadline.left(), database.settings().polls().lease()))) {
      storage.requireOpen();
      return !deadline.leaves(POLL_INTERVAL);
    }
    return deadline.hasPassed();
  }

  /**
   * The last pause extends to the deadline. A poll started just before it would time out and be
   * mistaken for an unreachable election.
   */
  static Duration pauseOf(Duration left, Duration interval) {
    return left.compareTo(interval.plus(POLL_INTERVAL)) < 0 ? left : interval;
  }

  /**
   * Wakes waiting candidates; called when the storage has been closed. A bid that is under way gets
   * the time to release what it wins.
   */
  @Override
  public void close() {
    alarm.ring();
    Deadline deadline = Deadline.after(LeaseLeadership.RESIGN);
    bids.values().forEach(bid -> Uninterruptibly.await(deadline, bid.answered()::await));
    check.close(deadline);
  }
}
