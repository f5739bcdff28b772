package io.registrar.leader;

/**
 * [For embedders] What a master does after losing or failing to take leadership. Both choices are
 * safe.
 */
public enum AfterLostLead {
  /**
   * The elector ends, so that the process can exit and a supervisor restart it. This also applies
   * if the storage is unreachable at startup.
   */
  EXIT,
  /**
   * The master returns to standby in the same process whenever a retry can help. This avoids the
   * cost of a restart, which on a busy machine slows the next leader.
   */
  STANDBY
}
