package io.registrar.shedlock;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.leader.LeaderElector;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] Keeps the locks of ShedLock 6 or 7 in a registry, so that a scheduled method runs
 * on one instance: the leader.
 *
 * <pre>{@code
 * LockingTaskExecutor executor = new DefaultLockingTaskExecutor(new RegistrarLockProvider(elector));
 * }</pre>
 *
 * <p>Locks are records, and hold across a failover. While its run lasts, a lock is timed by
 * monotonic clocks alone, so a wrong time of day neither frees nor prolongs it, and time in which
 * no instance runs does not count. A process that first sees a lock after its release takes the end
 * of {@code lockAtLeastFor} from the time of day, as ShedLock's own table does.
 *
 * <p>The monotonic clocks must run at the same rate: one that is fast by a thousandth frees a lock
 * of an hour 3.6 s early. A failover prolongs a lock by the delay of the new leader's copy, plus up
 * to 250 ms. A process that started during the run counts from the remaining length, which a leader
 * stores at least once a minute.
 *
 * <p>A {@code lockAtMostFor} of a few milliseconds is never granted, because its commit takes
 * longer. The id of a lock's record is its name. A name of over 128 characters, with a control
 * character or half of a surrogate pair, or that begins with {@code sha256:}, gets a hash instead.
 *
 * <p>After a failed extension, ShedLock cannot release the lock, and reports that it "is not valid"
 * in place of the first exception. A late release or extension never touches a later run's lock.
 *
 * <p>Only the leader grants, extends and releases. A leader that stops or hands over grants no
 * more, and waits up to 15 seconds for its runs. If an instance loses the lead, its run goes on, an
 * extension gives nothing, and the lock may stay until {@code lockAtMostFor}, or until that process
 * leads again. Thread-safe.
 *
 * @since 1.1.0
 */
public final class RegistrarLockProvider implements ExtensibleLockProvider, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RegistrarLockProvider.class);
  private static final Duration CHECK_EVERY = Duration.ofMillis(250);

  private static final Duration RUNS_END_WITHIN = Duration.ofSeconds(15);

  private final LockDesk desk;

  /**
   * Make one on every instance, as soon as it starts: it counts the locks down, on a daemon thread
   * that ends with the elector. The elector needs no setting for it. Does not block.
   */
  public RegistrarLockProvider(LeaderElector elector) {
    LockCountdown countdown = new LockCountdown(System::nanoTime, InstantSource.system());
    desk = new LockDesk(elector, countdown, LockDesk.ANSWER_WITHIN);
    ScheduledExecutorService upkeep = Daemons.scheduler("registrar-locks");
    upkeep.scheduleWithFixedDelay(
        new LockUpkeep(elector, countdown, desk), 0, CHECK_EVERY.toNanos(), TimeUnit.NANOSECONDS);
    elector.ended().thenRun(upkeep::shutdown);
  }

  /**
   * Grants the lock if this instance leads and nobody holds it. Blocks for one commit on the
   * leader, and not at all on a standby. Until this process has first seen a leader, it waits up to
   * 15 seconds for one; it then grants no lock that it has seen held meanwhile. While the elector
   * {@linkplain LeaderElector#awaitsAddress has no address}, it refuses at once the thread that
   * made this provider; any other thread first waits up to 15 seconds for the address.
   *
   * @return empty also if the commit failed, has an unknown outcome or took longer than {@code
   *     lockAtMostFor}, or if the wait for it was interrupted; each of these is logged
   */
  @Override
  public Optional<SimpleLock> lock(LockConfiguration configuration) {
    return desk.lock(configuration);
  }

  /**
   * Grants no more locks, for good. The runs that hold one can still extend and release it. This is
   * the first step of {@link #close}, for a shutdown that must not block yet. Idempotent.
   *
   * @return whether any run still holds a lock
   */
  public boolean stopGranting() {
    return desk.runs.refuseMore();
  }

  /**
   * Grants no more locks, and waits up to 15 seconds for the runs that hold one. Closing the
   * elector does that too, so this is only for a shutdown that has other steps in between.
   * Idempotent.
   */
  @Override
  public void close() {
    if (!desk.runs.close(RUNS_END_WITHIN)) {
      LOG.warn("some runs still hold their locks, which may stay until lockAtMostFor");
    }
  }
}
