package io.registrar.leader;

import io.registrar.RegistryMovedException;
import java.util.Optional;

/**
 * Why a master leads no longer, or why its elector has ended.
 *
 * @param reason what sort of end it is
 * @param explanation a sentence for people, without a full stop
 * @param next what is to be done now
 * @param cause what was thrown, if that was the reason
 */
public record LeaderEnd(Reason reason, String explanation, Next next, Optional<Throwable> cause) {
  /** The cause of the end. */
  public enum Reason {
    /** The elector was told to stand down, or closed. */
    CLOSED,
    /** It was told to hand over, or to {@linkplain LeaderElector#move move} the registry. */
    RESIGNED,
    /** Another master has taken over, or the lease was lost. */
    LOST_LEAD,
    /** It cannot be known whether the last commit took effect; the next recovery finds out. */
    OUTCOME_UNKNOWN,
    /** The storage refuses to go on: damaged, incompatible, or closed underneath. */
    STORAGE_FAILED,
    /** The storage could not be opened: refused, or not reached. */
    CANNOT_OPEN,
    /** It could not begin to lead: the election or the registry was refused or not reached. */
    CANNOT_LEAD,
    /** A fault in the master or in the registrar, which should be reported. */
    FAULT
  }

  /** What is to be done, by a supervisor or a person. */
  public enum Next {
    /** Nothing: it was asked for. */
    NOTHING,
    /** Nothing: this process stands by again. */
    STANDS_BY,
    /** Start the process again; that is enough. */
    START_AGAIN,
    /** Fix the problem given in the explanation first; a restart alone will not help. */
    REPAIR
  }

  /** Whether the registry was migrated. The explanation names the new location to restart with. */
  public boolean hasMoved() {
    return RegistryMovedException.in(cause.orElse(null)).isPresent();
  }
}
