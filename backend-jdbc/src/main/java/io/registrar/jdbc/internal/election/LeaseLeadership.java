package io.registrar.jdbc.internal.election;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A held lease, renewed by a dedicated thread three times per lease period. The numbered rules are
 * those of {@link LeaseElection}.
 */
final class LeaseLeadership implements Leadership, OpenRegistry.Resource {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseLeadership.class);
  static final Duration RESIGN = Duration.ofSeconds(5);

  /** The lease expires earlier here than in the database, in case our clock runs slow (rule 3). */
  private static final int OWN_PERCENT = 90;

  /** Of a lease: two such writes fit into it, and after a silent one there is time for another. */
  private static final int RENEWAL_PERCENT = 40;

  private final Database database;
  private final LeaseTable leases;
  private final Candidate holder;
  private final long leaseNumber;
  private final long asked;
  private final Duration lease;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /**
   * When the belief ends unless it is renewed, by {@link System#nanoTime} (rule 3). The lock guards
   * this field and the three below.
   */
  private long validUntil;

  /** Never becomes false again (rule 3). It may lag behind the clock, so ask {@link #holds}. */
  private boolean ended;

  /** Whether {@link #resign} has been called, so that the release is tried only once. */
  private boolean resigned;

  /** Whether {@link #renewNow} has asked for a renewal that has not begun yet. */
  private boolean hurried;

  /**
   * @param asked when the lease was asked for, by {@link System#nanoTime}
   */
  LeaseLeadership(
      Database database, LeaseTable leases, Candidate holder, long leaseNumber, long asked) {
    this.database = database;
    this.leases = leases;
    this.holder = holder;
    this.leaseNumber = leaseNumber;
    this.asked = asked;
    this.lease = database.settings().lease();
    this.validUntil = validFrom(asked);
  }

  void start(Consumer<OpenRegistry.Resource> onEnd) {
    Runnable renewals = SurvivingTask.loop(this::renewUntilEnd);
    Daemons.start(
        "registrar-jdbc-lease-" + database.registry(),
        () -> {
          renewals.run();
          onEnd.accept(this);
        });
  }

  long leaseNumber() {
    return leaseNumber;
  }

  String identity() {
    return LeaseTable.identity(holder, leaseNumber);
  }

  /** Cuts the pause before the next renewal short. */
  void renewNow() {
    lock.lock();
    try {
      hurried = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  boolean hasEnded() {
    lock.lock();
    try {
      return !holds();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean awaitEnd(Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    lock.lockInterruptibly();
    try {
      while (holds()) {
        long wait = Math.min(end, validUntil) - System.nanoTime();
        if (end - System.nanoTime() <= 0) {
          return false;
        }
        changed.awaitNanos(wait);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Pauses count from the sending of a write, as the lease does: a slow one has used its pause. */
  private void renewUntilEnd() {
    long sent = asked;
    Duration pause = lease.dividedBy(3);
    try {
      while (awaitRenewal(sent + pause.toNanos())) {
        sent = System.nanoTime(); // before the request (rule 3)
        pause = renew(sent) ? lease.dividedBy(3) : lease.dividedBy(20);
      }
    } catch (InterruptedException e) {
      end();
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until that time, unless it is hurried; false if the lease has ended. */
  private boolean awaitRenewal(long due) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (holds() && !hurried && due - System.nanoTime() > 0) {
        long now = System.nanoTime();
        changed.awaitNanos(Math.min(due - now, validUntil - now));
      }
      hurried = false;
      return holds();
    } finally {
      lock.unlock();
    }
  }

  /** Tries to renew once; false means that it should be retried soon. */
  private boolean renew(long sent) {
    Deadline deadline = Deadline.after(lease.multipliedBy(RENEWAL_PERCENT).dividedBy(100));
    try (BoundedConnection connection = database.borrow(deadline)) {
      if (connection.query(deadline, handle -> leases.renew(handle, leaseNumber))) {
        extend(sent);
      } else {
        end(); // first: the log may wait for a disk
        LOG.warn("Lease number {} at {} was lost.", leaseNumber, database.address());
      }
      return true;
    } catch (SQLException e) {
      LOG.warn(
          "Lease number {} at {} could not be renewed: {}",
          leaseNumber,
          database.address(),
          SqlFailures.reason(e));
      return false;
    }
  }

  private void extend(long sent) {
    lock.lock();
    try {
      // An expired lease stays expired, because a caller may already have seen it end (rule 3).
      if (holds()) {
        validUntil = validFrom(sent);
      }
    } finally {
      lock.unlock();
    }
  }

  private long validFrom(long sent) {
    return sent + lease.toNanos() / 100 * OWN_PERCENT;
  }

  private boolean holds() {
    ended |= System.nanoTime() - validUntil >= 0;
    return !ended;
  }

  private void end() {
    lock.lock();
    try {
      ended = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void resign() {
    lock.lock();
    try {
      if (resigned) {
        return;
      }
      resigned = true;
      ended = true; // before the release (rule 4)
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    Deadline deadline = Deadline.after(RESIGN);
    try (BoundedConnection connection = database.borrow(deadline)) {
      connection.query(deadline, handle -> leases.release(handle, leaseNumber));
    } catch (SQLException e) {
      UnreleasedLeases.remember(database, leaseNumber);
      LOG.warn(
          "Lease number {} at {} could not be released, and will expire: {}",
          leaseNumber,
          database.address(),
          SqlFailures.reason(e));
    }
  }

  @Override
  public void close() {
    resign();
  }
}
