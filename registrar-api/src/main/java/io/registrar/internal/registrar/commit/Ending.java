package io.registrar.internal.registrar.commit;

import io.registrar.leader.LeaderEnd.Next;
import io.registrar.leader.LeaderEnd.Reason;

/**
 * Every way in which a term, or an attempt to begin one, can end. Whoever meets the event names the
 * constant; all that follows is in its columns. {@code registrar-api/docs/endings.md} has this
 * table.
 */
public enum Ending {
  /** The program has called {@code close} or {@code standDown}. */
  CLOSED(Reason.CLOSED, Remedy.NONE),
  /** It has called {@code handOver}, or the replicated log has handed over by itself. */
  HANDED_OVER(Reason.RESIGNED, Remedy.STAND_BY),
  /** It has called {@code resign}. */
  RESIGNED(Reason.RESIGNED, Remedy.TRY_AGAIN),
  /** The registrar was closed. In a term that goes on, the program has done that. */
  REGISTRAR_CLOSED(Reason.RESIGNED, Remedy.TRY_AGAIN),
  /** The program's code has held up a takeover or a term beyond the operation limit. */
  AT_OPERATION_LIMIT(Reason.RESIGNED, Remedy.TRY_AGAIN),
  /** This elector has moved the registry, and goes on to lead the target. */
  MOVED_AND_FOLLOWS(Reason.RESIGNED, Remedy.FOLLOW_MOVE),
  /** The lease has expired or was ended, and could not be regained. */
  LEASE_LOST(Reason.LOST_LEAD, Remedy.TRY_AGAIN),
  /** A commit or a confirmation has found that another master has taken over. */
  FENCED(Reason.LOST_LEAD, Remedy.TRY_AGAIN),
  /** The same, on a storage where a retry would only fence that master in turn. */
  FENCED_WITHOUT_ELECTION(Reason.LOST_LEAD, Remedy.REPAIR),
  /** It cannot be known whether a commit took effect. */
  OUTCOME_UNKNOWN(Reason.OUTCOME_UNKNOWN, Remedy.OPEN_AGAIN),
  /** The storage was closed, has overrun a timeout, or turns this master away for now. */
  STORAGE_FAILED(Reason.STORAGE_FAILED, Remedy.OPEN_AGAIN),
  /** A commit or a confirmation has found the storage damaged or incompatible. */
  STORAGE_DAMAGED(Reason.STORAGE_FAILED, Remedy.REPAIR),
  /** The registrar has made the last commit of a move. */
  MOVED(Reason.STORAGE_FAILED, Remedy.REPAIR),
  /** A callback has thrown or does not stop, or there is an internal error. */
  FAULT(Reason.FAULT, Remedy.NEW_PROCESS),
  /** The storage is out of reach or in use, or turns this master away for now. */
  OPENING_MUST_WAIT(Reason.CANNOT_OPEN, Remedy.TRY_AGAIN),
  /** The first opening has waited in vain for a database that is read-only. */
  FIRST_OPENING_READ_ONLY(Reason.CANNOT_OPEN, Remedy.NEW_PROCESS),
  /** A setting is wrong, the storage is damaged or incompatible, or the first login is refused. */
  OPENING_REFUSED(Reason.CANNOT_OPEN, Remedy.REPAIR),
  /** Another master came first, or the storage or a witness that has worked is out of reach. */
  TAKEOVER_MUST_WAIT(Reason.CANNOT_LEAD, Remedy.TRY_AGAIN),
  /** The storage has failed in the election or the takeover, without damage. */
  TAKEOVER_LOST_STORAGE(Reason.CANNOT_LEAD, Remedy.OPEN_AGAIN),
  /** This program cannot read a record, or lacks a migration. */
  TAKEOVER_AWAITS_REPAIR(Reason.CANNOT_LEAD, Remedy.STAND_BY),
  /** The registry has left this storage. */
  TAKEOVER_FINDS_MOVE(Reason.CANNOT_LEAD, Remedy.REPAIR),
  /** The registry is damaged or incompatible, or the witness refuses it. */
  TAKEOVER_REFUSED(Reason.CANNOT_LEAD, Remedy.REPAIR);

  /** How to recover. */
  public enum Remedy {
    /** The end was requested. */
    NONE,
    /** Return to standby, whatever {@code afterLostLead} says. */
    STAND_BY,
    /** Lead the storage that this master has moved the registry to. */
    FOLLOW_MOVE,
    /** Return to standby on the same storage, unless {@code afterLostLead} says to exit. */
    TRY_AGAIN,
    /** The same, but first reopen the storage, whose state is unknown. */
    OPEN_AGAIN,
    /** Restart the process: its state may be corrupt, or its start has run out of time. */
    NEW_PROCESS,
    /** An operator must intervene. */
    REPAIR
  }

  public final Reason reason;
  public final Remedy remedy;

  Ending(Reason reason, Remedy remedy) {
    this.reason = reason;
    this.remedy = remedy;
  }

  /**
   * What the program is told of the next step.
   *
   * @param retries whether its options let it stand by after a lost lead
   */
  public Next next(boolean retries) {
    return switch (remedy) {
      case NONE -> Next.NOTHING;
      case STAND_BY, FOLLOW_MOVE -> Next.STANDS_BY;
      case TRY_AGAIN, OPEN_AGAIN -> retries ? Next.STANDS_BY : Next.START_AGAIN;
      case NEW_PROCESS -> Next.START_AGAIN;
      case REPAIR -> Next.REPAIR;
    };
  }

  public boolean isMove() {
    return this == MOVED || this == MOVED_AND_FOLLOWS || this == TAKEOVER_FINDS_MOVE;
  }

  /** Whether the storage has failed in a term, or has fenced this master. */
  public boolean isOfStorage() {
    return this == FENCED
        || this == OUTCOME_UNKNOWN
        || this == STORAGE_FAILED
        || this == STORAGE_DAMAGED;
  }

  public boolean leavesStorageReadable() {
    return remedy == Remedy.NONE || remedy == Remedy.TRY_AGAIN;
  }
}
