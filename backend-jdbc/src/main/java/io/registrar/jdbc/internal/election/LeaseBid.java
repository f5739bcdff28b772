package io.registrar.jdbc.internal.election;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to take the lease, on a thread of its own. A write cannot be called back, so it may
 * outlast the campaign that began it: the next one collects the result. A lease that nobody
 * collects is released (rule 4 of {@link LeaseElection}). Thread-safe.
 */
final class LeaseBid {
  /** Longer than the gap between two rounds of a candidate that goes on. */
  private static final Duration COLLECTED_WITHIN = Duration.ofSeconds(1);

  private final Write write;
  private final CountDownLatch answered = new CountDownLatch(1);
  private final CountDownLatch collected = new CountDownLatch(1);

  /**
   * Set by whoever gets the result: a campaign, or else the bid's thread, which releases it. So no
   * lease is both handed out and released here (rule 4).
   */
  private final AtomicBoolean owned = new AtomicBoolean();

  /** Empty until the write has ended, and if it has lost or failed. */
  private volatile Optional<LeaseLeadership> won = Optional.empty();

  private volatile @Nullable StorageException failure;

  /** Takes the lease; empty if another was faster. */
  @FunctionalInterface
  interface Write {
    Optional<LeaseLeadership> make() throws StorageException;
  }

  private LeaseBid(Write write) {
    this.write = write;
  }

  static LeaseBid start(String thread, Write write) {
    LeaseBid bid = new LeaseBid(write);
    Daemons.start(thread, bid::run);
    return bid;
  }

  private void run() {
    try {
      won = write.make();
    } catch (StorageException e) {
      failure = e;
    } finally {
      answered.countDown();
    }
    Uninterruptibly.await(Deadline.after(COLLECTED_WITHIN), collected::await);
    if (owned.compareAndSet(false, true)) {
      won.ifPresent(LeaseLeadership::resign);
    }
  }

  /** Opens when the write has ended. */
  CountDownLatch answered() {
    return answered;
  }

  /** The result of an answered bid, for one caller; empty if that comes too late. */
  Optional<LeaseLeadership> collect() throws StorageException {
    if (!owned.compareAndSet(false, true)) {
      return Optional.empty();
    }
    collected.countDown();
    StorageException failed = failure;
    if (failed != null) {
      throw failed;
    }
    return won.filter(lease -> !lease.hasEnded());
  }
}
