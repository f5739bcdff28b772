package io.registrar.leader;

import io.registrar.RegistryMovedException;
import java.util.Optional;

/**
 * [For embedders] Why a master stopped leading, or why its elector has ended.
 *
 * @param reason the category
 * @param explanation a human-readable sentence, without a full stop
 * @param next the action required
 * @param cause the exception that caused the end, if any
 */
public record LeaderEnd(Reason reason, String explanation, Next next, Optional<Throwable> cause) {
  /** The cause of the end. */
  public enum Reason {
    /** The elector was told to stand down, or closed. */
    CLOSED,
    /**
     * The elector was asked to hand over, or to {@linkplain LeaderElector#move move} the registry;
     * or it gave up the lead at the operation limit.
     */
    RESIGNED,
    /** Another master has taken over, or the lease was lost. */
    LOST_LEAD,
    /** It cannot be known whether the last commit took effect; the next recovery finds out. */
    OUTCOME_UNKNOWN,
    /** The storage is damaged, incompatible, or was closed while in use. */
    STORAGE_FAILED,
    /** The storage could not be opened: refused or unreachable. */
    CANNOT_OPEN,
    /** The takeover failed: the election or the registry was refused or unreachable. */
    CANNOT_LEAD,
    /** A fault in the master or in the registrar, which should be reported. */
    FAULT
  }

  /** The action required of a supervisor or operator. */
  public enum Next {
    /** None: the end was requested. */
    NOTHING,
    /** None: this process returns to standby. */
    STANDS_BY,
    /** Restarting the process is sufficient. */
    START_AGAIN,
    /** Fix the problem given in the explanation first; a restart alone will not help. */
    REPAIR
  }

  /** Whether the registry was migrated. The explanation names the new location to restart with. */
  public boolean hasMoved() {
    return RegistryMovedException.in(cause.orElse(null)).isPresent();
  }
}
