package io.registrar.failover;

import io.registrar.record.Agent;
import java.util.List;

/**
 * [For embedders] Receives failover events after they are committed, so that the master can update
 * its state and notify its frameworks. Called on the failover thread, one call at a time. It must
 * not block, because no agent is marked meanwhile. Exceptions are logged and otherwise ignored.
 */
public interface FailoverListener {
  /**
   * A missing agent was marked unreachable. Called once per agent. The agent may have returned
   * since; the registry has its current state.
   */
  void unreachable(Agent agent);

  /**
   * More agents are missing than the removal limit allows, so none was marked. The master should
   * stop. Called once.
   *
   * @param missing how many have not come back
   * @param recovered how many the recovery had found
   */
  void tooManyMissing(int missing, int recovered);

  /** The records of these agents, long unreachable or gone, were pruned. */
  void pruned(List<String> ids);
}
