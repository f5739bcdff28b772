package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.internal.elector.term.ListenerList;
import io.registrar.internal.elector.term.PeriodicListener;
import java.time.Duration;
import java.util.List;

/**
 * [For embedders] Callbacks by which a {@link LeaderElector} tells the master to start and stop
 * leading.
 *
 * <p>Safety does not depend on the listener: once another master leads, the storage refuses this
 * one's writes.
 */
@FunctionalInterface
public interface LeaderListener {
  /**
   * A listener that runs a task again and again while its master leads: at once when a term begins,
   * and then a pause after the end of each run. This is no schedule: each new leader begins anew.
   *
   * <ul>
   *   <li>A run begins only while the lease holds, but may outlast it. Its work outside the
   *       registry is not fenced, and may be done again by the next leader.
   *   <li>A run that throws is logged, shows in {@link LeaderElector#warnings}, and is followed by
   *       the next. An {@link OutOfMemoryError} ends the elector.
   *   <li>A run is interrupted when its term ends. With {@link LeaderElector#holdLead} it can
   *       finish before a handover or a stop. Give sockets timeouts, because they ignore
   *       interrupts.
   *   <li>If a run has not returned 10 seconds after that, its master stands by, out of order and
   *       out of the election, until it does. After five minutes the elector ends. It ends after
   *       the 10 seconds if the storage has no election, with {@link AfterLostLead#EXIT}, or if you
   *       have wrapped this listener in one of your own.
   * </ul>
   *
   * <pre>{@code
   * builder.listener(LeaderListener.every(Duration.ofSeconds(5), registrar -> sendMail(registrar)));
   * }</pre>
   *
   * @throws IllegalArgumentException if the pause is not positive
   * @since 1.3.0
   */
  static LeaderListener every(Duration pause, LeaderTask task) {
    return new PeriodicListener(pause, task);
  }

  /**
   * Combines listeners, such as several {@linkplain #every periodic tasks}. Each gets its own
   * thread in each term, and has the same rights and limits as if it were the only one. Give the
   * result to {@link ElectorBuilder#listener} or to this method; it cannot be wrapped in a listener
   * of your own.
   *
   * @since 1.4.0
   */
  static LeaderListener all(LeaderListener... listeners) {
    List<LeaderListener> members = List.of(listeners);
    return new ListenerList(() -> members);
  }

  /**
   * Called when this master becomes leader, with all records recovered and earlier leaders fenced.
   * It may return at once or block until interrupted. Unlike with Curator's {@code LeaderSelector},
   * returning does not release leadership; use {@link LeaderElector#handOver}. Runs on a dedicated
   * thread, never concurrently with itself.
   *
   * @param registrar valid until {@link #stopLeading}; the elector closes it
   * @throws Exception if the master cannot lead: leadership is released, and the elector ends. An
   *     implementation that blocks here may throw any exception when interrupted
   */
  void startLeading(Registrar registrar) throws Exception;

  /**
   * Called when leadership is lost or is being handed over: once per {@link #startLeading}, on the
   * same thread, after that has returned or thrown. During a handover the registrar still commits,
   * and no other master leads, until this returns. No record expires meanwhile. If it takes more
   * than 10 seconds, the elector ends, and another master may lead.
   *
   * @param why the reason, and whether this process stands by again
   */
  default void stopLeading(LeaderEnd why) {}

  /**
   * Called on entering standby, because another master leads or the storage is unreachable: before
   * the first wait, and after each {@link #stopLeading} unless the elector ends. Must not block.
   */
  default void standBy() {}

  /**
   * Warms up the master on a disposable in-memory registry during its first standby, so that code
   * is loaded and compiled before a real takeover. Runs on its own thread, possibly concurrently
   * with {@link #startLeading}, and may block.
   *
   * @throws Exception if the warm-up fails, which is only logged
   */
  default void rehearse(Registrar registrar) throws Exception {}
}
