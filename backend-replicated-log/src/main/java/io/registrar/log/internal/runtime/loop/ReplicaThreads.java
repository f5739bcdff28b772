package io.registrar.log.internal.runtime.loop;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two threads that run a replica. They take turns: a turn is one call of {@link #takeTurn}, in
 * which a thread passes the mailbox's items to the consensus core. If the core produces records to
 * store, the same thread writes and syncs them after its turn, and the other thread takes all turns
 * meanwhile. A vote thus never waits for a thread switch, and a heartbeat never waits for a disk.
 *
 * <p>Elsewhere, "the replica's thread" means the one whose turn it is.
 */
final class ReplicaThreads {
  static final int COUNT = 2;

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaLoop.class);

  /**
   * The most mailbox items that one turn processes, so that a busy mailbox cannot put off the sync
   * of their records.
   */
  private static final int MAX_STEPS = 1_000;

  private final ReplicaSetup setup;
  private final ReplicaListener listener;
  private final ReplicaDriver driver;
  private final PendingRequests requests;
  private final Mailbox mailbox;
  private final StatusPublisher published;
  private final SegmentDeleter deleter;
  private final List<Thread> threads;
  private final Runnable end = OutOfMemory.retrying(this::end);

  /** Whether the first turn has begun. */
  @GuardedBy("this")
  private boolean started;

  /**
   * True once the replica has ended. Each turn also sets it at its start and clears it on success,
   * so that a turn that throws ends the replica.
   */
  @GuardedBy("this")
  private boolean ended;

  /** What the pending requests fail with when the replica ends. */
  @GuardedBy("this")
  private ReplicaEndedException why = new ReplicaEndedException("the log was closed", null);

  /**
   * When the next tick is due, by {@link System#nanoTime}. Volatile because a thread reads it after
   * its turn, without the lock.
   */
  private volatile long nextTickAt;

  ReplicaThreads(
      ReplicaSetup setup,
      ReplicaListener listener,
      ReplicaDriver driver,
      PendingRequests requests,
      Mailbox mailbox,
      StatusPublisher published) {
    this.setup = setup;
    this.listener = listener;
    this.driver = driver;
    this.requests = requests;
    this.mailbox = mailbox;
    this.published = published;
    this.deleter = new SegmentDeleter(setup.config().self(), setup.store(), mailbox);
    String name = "log-replica-" + setup.config().self() + "-";
    this.threads =
        IntStream.range(0, COUNT)
            .mapToObj(number -> Daemons.unstarted(name + number, () -> run(number)))
            .toList();
  }

  void start() {
    threads.forEach(Thread::start);
  }

  /** Ends the replica, and waits for that until the deadline. */
  void close(Deadline deadline) {
    mailbox.close();
    if (!threads.stream().allMatch(thread -> Uninterruptibly.join(deadline, thread))) {
      LOG.warn("a write or a sync hangs; the log's files stay open until it ends");
    }
  }

  private void run(int number) {
    boolean last;
    do {
      last = mailbox.isClosed();
      Runnable job = takeTurn();
      if (job != null) {
        mailbox.leaveFor(job);
      } else {
        mailbox.await(number, nextTickAt - System.nanoTime());
      }
    } while (!last);
  }

  /**
   * Runs one turn. Returns the disk job that the caller must then run without the lock, or null if
   * there is none. A failure during the turn ends the replica.
   */
  private synchronized @Nullable Runnable takeTurn() {
    if (ended) {
      return null;
    }
    // The flag is cleared only on success, so that no thread uses the core after the core has
    // thrown.
    ended = true;
    try {
      if (!started) {
        started = true;
        driver.start();
      }
      if (mailbox.isClosed()) {
        driver.syncAll();
        return null;
      }
      work();
      Runnable job = driver.takeJob().orElse(null);
      ended = false;
      return job;
    } catch (IOException e) {
      why = failed("the log's store has failed: " + Causes.message(e), e);
      return null;
    } catch (RuntimeException | Error e) {
      why = failed("an internal error has ended the replica: " + OutOfMemory.describe(e), e);
      return null;
    } finally {
      if (ended) {
        end.run();
      }
    }
  }

  private void work() throws IOException {
    driver.tick();
    driver.collectJob();
    driver.durableStatus().ifPresent(published::publish);
    for (int taken = 0; taken < MAX_STEPS; taken++) {
      Optional<Mailbox.Step> step = mailbox.poll();
      if (step.isEmpty()) {
        break;
      }
      // Tick before each item, so that heartbeats leave in time, and a lease that the item makes
      // this replica grant counts from now rather than from the start of the turn.
      driver.tick();
      step.get().take();
    }
    driver.durableStatus().ifPresent(published::publish);
    if (driver.takeTruncation()) {
      deleter.wake();
    }
    nextTickAt = driver.nextTickAt();
  }

  private ReplicaEndedException failed(String what, Throwable cause) {
    // A disk that stays full fails every opening, and the message has the file and the cause.
    Throwable trace = cause instanceof IOException && !LOG.isDebugEnabled() ? null : cause;
    LOG.error(what + "; this replica is stopped until it is reopened", trace);
    published.publishFailure(driver.status(), cause);
    return new ReplicaEndedException(what + "; close the storage and open it again", cause);
  }

  private synchronized void end() {
    mailbox.end();
    requests.end(why);
    if (!published.now().hasEnded()) {
      published.publishFailure(published.now(), why);
    }
    listener.ended();
    deleter.close();
    try {
      setup.network().close();
    } catch (RuntimeException e) {
      LOG.error("internal error while closing the network", e);
    }
    try {
      driver.close();
    } catch (IOException e) {
      LOG.warn("the log's store could not be closed: {}", Causes.message(e));
    }
  }
}
