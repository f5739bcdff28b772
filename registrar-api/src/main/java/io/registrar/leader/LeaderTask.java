package io.registrar.leader;

import io.registrar.Registrar;

/**
 * [For embedders] Work that the leader repeats; see {@link LeaderListener#every}.
 *
 * @since 1.3.0
 */
@FunctionalInterface
public interface LeaderTask {
  /**
   * Does the work once. It is interrupted when the term ends, and should then return soon; {@link
   * LeaderListener#every} has the limits.
   *
   * @param registrar that of the current term
   */
  void run(Registrar registrar) throws Exception;
}
