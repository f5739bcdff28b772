package io.registrar.jdbc;

import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A lease election in which candidates poll a few times per second. Thread-safe. */
final class LeaseElection implements Election, JdbcStorage.Resource {
  static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final JdbcStorage storage;
  private final Database database;
  private final LeaseTable leases;
  private final CountDownLatch closed = new CountDownLatch(1);

  LeaseElection(JdbcStorage storage) {
    this.storage = storage;
    this.database = storage.database();
    this.leases =
        new LeaseTable(database.dialect(), database.registry(), database.settings().lease());
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    do {
      // Taken before the request, so the lease cannot have started earlier.
      long asked = System.nanoTime();
      // A dead connection hangs silently. Limit the wait to one lease, not the whole campaign.
      Deadline question = deadline.atMost(database.settings().lease());
      OptionalLong term = ask("campaign", question, handle -> leases.win(handle, candidate));
      if (term.isPresent()) {
        LeaseLeadership won =
            storage.track(new LeaseLeadership(database, leases, term.getAsLong(), asked));
        won.start(storage::untrack);
        return Optional.of(won);
      }
    } while (!pause(deadline));
    return Optional.empty();
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    return ask("leader", Deadline.after(timeout), leases::leader);
  }

  private <T> T ask(
      String tried,
      Deadline deadline,
      BoundedConnection.Call<org.jdbi.v3.core.Handle, T, RuntimeException> call)
      throws StorageException {
    storage.requireOpen();
    try (BoundedConnection connection = database.borrow(deadline)) {
      return connection.query(deadline, call);
    } catch (SQLException e) {
      throw storage.failed(tried, deadline, e);
    }
  }

  /** Pauses between polls, and returns whether the deadline has passed. */
  private boolean pause(Deadline deadline) throws StorageException {
    try {
      if (closed.await(pauseOf(deadline.left()).toNanos(), TimeUnit.NANOSECONDS)) {
        storage.requireOpen();
      }
      return deadline.hasPassed();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(
          "interrupted while waiting for the lease at " + database.address(), e);
    }
  }

  /**
   * The last pause extends to the deadline. A poll started just before it would time out and be
   * mistaken for an unreachable election.
   */
  static Duration pauseOf(Duration left) {
    return left.compareTo(POLL_INTERVAL.multipliedBy(2)) < 0 ? left : POLL_INTERVAL;
  }

  /** Wakes waiting candidates; called when the storage has been closed. */
  @Override
  public void close() {
    closed.countDown();
  }
}
