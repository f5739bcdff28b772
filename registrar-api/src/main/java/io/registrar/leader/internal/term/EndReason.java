package io.registrar.leader.internal.term;

import io.registrar.RecoveryException;
import io.registrar.Termination;
import io.registrar.internal.Causes;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.TurnedAway;
import io.registrar.internal.recovery.BlockedTakeoverException;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderEnd.Next;
import io.registrar.leader.LeaderEnd.Reason;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.InUseException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.UnavailableException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Why a term or an attempt to lead ended, and how to recover. Each reason has a row in the table of
 * {@code docs/elector.md}.
 *
 * @param explanation a sentence without a full stop
 */
public record EndReason(
    Reason reason, String explanation, Remedy remedy, Optional<Throwable> cause) {
  /** How to recover. */
  public enum Remedy {
    /** The end was requested. */
    NONE,
    /** Return to standby, regardless of {@link AfterLostLead}. */
    STAND_BY,
    /** Lead the storage that this master has moved the registry to. */
    FOLLOW_MOVE,
    /** Return to standby on the same storage. */
    TRY_AGAIN,
    /** Reopen the storage, whose state is unknown, and return to standby. */
    OPEN_AGAIN,
    /** Restart the process: its state may be corrupt, or its start has run out of time. */
    NEW_PROCESS,
    /** An operator must intervene. */
    REPAIR
  }

  public static final EndReason CLOSED =
      new EndReason(Reason.CLOSED, "it was asked to stand down", Remedy.NONE, Optional.empty());

  public static final EndReason RESIGNED =
      new EndReason(Reason.RESIGNED, "it has handed over", Remedy.TRY_AGAIN, Optional.empty());

  static final EndReason REGISTRAR_CLOSED =
      new EndReason(
          Reason.RESIGNED,
          "its registrar was closed by the application, as by try-with-resources; leave that to the"
              + " elector, or call handOver()",
          Remedy.TRY_AGAIN,
          Optional.empty());

  public static final EndReason HANDED_OVER =
      new EndReason(Reason.RESIGNED, "it has handed over", Remedy.STAND_BY, Optional.empty());

  static final EndReason SLOW_DISK =
      new EndReason(
          Reason.RESIGNED,
          "it has handed over, because its disk stays behind those of the others",
          Remedy.STAND_BY,
          Optional.empty());

  static final EndReason ANOTHER_DIRECTORY =
      new EndReason(
          Reason.RESIGNED,
          "it has handed over, because another directory is at the path of its storage",
          Remedy.STAND_BY,
          Optional.empty());

  static final EndReason LEASE_LOST =
      leaseLost(
          "it was cut off from the election, stopped for longer than the lease, or another master"
              + " has taken over");

  /** Made in advance, for when there is no memory to describe the real reason. */
  public static final EndReason UNEXPLAINED =
      fault("as the term ended", new OutOfMemoryError("the reason could not be recorded"));

  static EndReason leaseLost(String why) {
    return new EndReason(
        Reason.LOST_LEAD, "its lease was lost: " + why, Remedy.TRY_AGAIN, Optional.empty());
  }

  /** The leader's registrar terminated, other than at the operation limit ({@link #blocked}). */
  static EndReason of(Termination end) {
    Optional<Throwable> cause = end.cause().map(Throwable.class::cast);
    return switch (end.reason()) {
      case CLOSED -> REGISTRAR_CLOSED;
      case FENCED -> new EndReason(Reason.LOST_LEAD, end.explanation(), Remedy.TRY_AGAIN, cause);
      case OUTCOME_UNKNOWN ->
          new EndReason(Reason.OUTCOME_UNKNOWN, end.explanation(), Remedy.OPEN_AGAIN, cause);
      case STORAGE_FAILED ->
          new EndReason(
              Reason.STORAGE_FAILED,
              end.explanation(),
              cause.filter(EndReason::isDamage).isPresent() ? Remedy.REPAIR : Remedy.OPEN_AGAIN,
              cause);
      case FAULT -> new EndReason(Reason.FAULT, end.explanation(), Remedy.NEW_PROCESS, cause);
    };
  }

  /** The storage could not be opened. */
  public static EndReason notOpened(Exception e) {
    boolean retryable =
        e instanceof UnavailableException || e instanceof InUseException || TurnedAway.explains(e);
    return new EndReason(
        Reason.CANNOT_OPEN,
        "the storage cannot be opened: " + Causes.message(e),
        retryable ? Remedy.TRY_AGAIN : Remedy.REPAIR,
        Optional.of(e));
  }

  /** The election failed with something other than {@code UnavailableException}. */
  public static EndReason notElected(Exception e) {
    return new EndReason(
        Reason.CANNOT_LEAD,
        "the election is refused: " + Causes.message(e),
        e instanceof ClosedException || TurnedAway.explains(e) ? Remedy.OPEN_AGAIN : Remedy.REPAIR,
        Optional.of(e));
  }

  /** Recovery failed. */
  public static EndReason notRecovered(RecoveryException e) {
    Throwable cause = e.getCause();
    if (cause instanceof BlockedTakeoverException) {
      return blocked(String.valueOf(e.getMessage()));
    }
    Remedy remedy = Remedy.REPAIR;
    if (cause instanceof FencedException || cause instanceof UnavailableException) {
      remedy = Remedy.TRY_AGAIN;
    } else if (cause instanceof CommitUnknownException
        || cause instanceof ClosedException
        || cause instanceof TimeoutException
        || TurnedAway.explains(cause)) {
      remedy = Remedy.OPEN_AGAIN;
    }
    String overtaken = cause instanceof FencedException ? "another master took over first: " : "";
    return new EndReason(Reason.CANNOT_LEAD, overtaken + e.getMessage(), remedy, Optional.of(e));
  }

  /** Recovery met records that this program cannot read, and the elector waits for their repair. */
  public static EndReason awaitingRepair(RecoveryException e) {
    return new EndReason(
        Reason.CANNOT_LEAD, String.valueOf(e.getMessage()), Remedy.STAND_BY, Optional.of(e));
  }

  /** Recovery could not write a witness that has worked before, so the trouble may pass. */
  public static EndReason witnessUnwritable(RecoveryException e) {
    return new EndReason(
        Reason.CANNOT_LEAD, String.valueOf(e.getMessage()), Remedy.TRY_AGAIN, Optional.of(e));
  }

  /** The embedder's code has held up a takeover or a term beyond the operation limit. */
  static EndReason blocked(String explanation) {
    return new EndReason(Reason.RESIGNED, explanation, Remedy.TRY_AGAIN, Optional.empty());
  }

  /** An unexpected exception was thrown. */
  public static EndReason fault(String where, Throwable fault) {
    return new EndReason(
        Reason.FAULT,
        "a fault " + where + ": " + OutOfMemory.describe(fault),
        Remedy.NEW_PROCESS,
        Optional.of(fault));
  }

  private static boolean isDamage(Throwable cause) {
    return cause instanceof DamagedException
        || (cause instanceof IncompatibleException && !TurnedAway.explains(cause));
  }

  /**
   * Makes a rejection final for an elector that has never had to reopen its storage. Nothing shows
   * that its settings have ever worked, so it must not retry for ever. That includes a read-only
   * server, for which the backend has already waited as long as opening may take.
   */
  public EndReason atFirstOpening() {
    Throwable why = cause.orElse(null);
    boolean starting =
        reason == Reason.CANNOT_OPEN
            || (reason == Reason.CANNOT_LEAD && why instanceof IncompatibleException);
    if (!starting || !TurnedAway.explains(why)) {
      return this;
    }
    Remedy last = why instanceof UnavailableException ? Remedy.NEW_PROCESS : Remedy.REPAIR;
    return new EndReason(reason, explanation, last, cause);
  }

  /** Without an election, a fenced master must not retry: it would fence its successor. */
  EndReason withoutElection() {
    return reason == Reason.LOST_LEAD
        ? new EndReason(
            reason,
            explanation + "; this storage has no election, so only one master at a time may use it",
            Remedy.REPAIR,
            cause)
        : this;
  }

  /** This end, for a master that continues on the target of its move. */
  EndReason followingMove() {
    return new EndReason(Reason.RESIGNED, explanation, Remedy.FOLLOW_MOVE, cause);
  }

  /** Whether the storage has failed, or has fenced this master. A move is neither. */
  boolean isOfStorage() {
    return switch (reason) {
      case LOST_LEAD, OUTCOME_UNKNOWN -> true;
      case STORAGE_FAILED -> !end(AfterLostLead.EXIT).hasMoved();
      default -> false;
    };
  }

  public boolean leavesStorageReadable() {
    return remedy == Remedy.NONE || remedy == Remedy.TRY_AGAIN;
  }

  /** Whether to return to standby: a retry can help, and the options allow it. */
  public boolean standsByAgain(AfterLostLead choice) {
    return remedy == Remedy.STAND_BY
        || remedy == Remedy.FOLLOW_MOVE
        || choice == AfterLostLead.STANDBY
            && (remedy == Remedy.TRY_AGAIN || remedy == Remedy.OPEN_AGAIN);
  }

  /** The public form of this end. */
  public LeaderEnd end(AfterLostLead choice) {
    Next next =
        switch (remedy) {
          case NONE -> Next.NOTHING;
          case STAND_BY, FOLLOW_MOVE, TRY_AGAIN, OPEN_AGAIN ->
              standsByAgain(choice) ? Next.STANDS_BY : Next.START_AGAIN;
          case NEW_PROCESS -> Next.START_AGAIN;
          case REPAIR -> Next.REPAIR;
        };
    return new LeaderEnd(reason, explanation, next, cause);
  }
}
