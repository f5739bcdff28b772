package io.registrar.leader;

import io.registrar.Registrar;

/**
 * The master, as its {@link LeaderElector} sees it: told when to lead, and when that is over.
 *
 * <p>Nothing that it does wrong can forge a record: once another master leads, whatever this one
 * still writes is refused by the storage.
 */
@FunctionalInterface
public interface LeaderListener {
  /**
   * This master leads from now on: all records are recovered, and earlier leaders are fenced. It
   * may return once it has begun, and leads on; or go on here until it is interrupted, as with
   * Curator's {@code LeaderSelector}, but then too the lead is only given back by {@link
   * LeaderElector#resign}. Called on a thread of its own, never twice at once.
   *
   * @param registrar to lead with, until {@link #stopLeading}; the elector closes it
   * @throws Exception if it cannot lead: the lead is given back, and the elector ends. One that
   *     leads on here may throw whatever it likes when it is interrupted
   */
  void startLeading(Registrar registrar) throws Exception;

  /**
   * This master leads no longer, or is to hand over now. Called once for each {@link
   * #startLeading}, on the same thread, after that has returned or thrown. While it hands over, the
   * registrar still commits until this returns, and nobody else leads: so it returns soon. After 10
   * seconds it is not waited for, and the elector ends.
   *
   * @param why the reason, and whether this process stands by again
   */
  default void stopLeading(LeaderEnd why) {}

  /**
   * This master waits for its turn: another leads, or the storage is away. Called before it waits
   * for the first time, and after each {@link #stopLeading} that it goes on after. Returns at once.
   */
  default void standBy() {}

  /**
   * Leads once in play, on a registry in memory that is thrown away, while this master stands by
   * for the first time: what is loaded and compiled now is not missing when it has to take over.
   * Called on a thread of its own, perhaps while {@link #startLeading} is called.
   *
   * @throws Exception is logged, and does no harm
   */
  default void warmUp(Registrar registrar) throws Exception {}
}
