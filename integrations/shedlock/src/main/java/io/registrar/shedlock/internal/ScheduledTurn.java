package io.registrar.shedlock.internal;

import java.time.Instant;
import java.util.Optional;

/**
 * [Internal] One call of a scheduled method, which can be made again if nobody has led for it.
 *
 * @hidden
 */
public interface ScheduledTurn {
  /** The call on this thread that is about to ask for its lock. ShedLock passes nothing on. */
  ThreadLocal<ScheduledTurn> ASKING = new ThreadLocal<>();

  /** Whether all instances have the same due times, as with {@code cron}. */
  boolean isShared();

  /** The first of those due times after this moment. */
  Optional<Instant> dueAfter(Instant moment);

  /** Gives the method to its scheduler once more. Does not block. */
  void repeat();

  /** Tells this method from others that share its lock. */
  String name();
}
