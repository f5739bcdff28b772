package io.registrar.internal.elector.term;

import io.registrar.internal.base.backend.UnreadableLoginException;
import io.registrar.internal.base.library.MixedReleases;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.internal.registrar.commit.Ending;
import io.registrar.internal.registrar.commit.Ending.Remedy;
import io.registrar.internal.registrar.commit.RegistrarEnd;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderEnd.Next;
import io.registrar.leader.LeaderEnd.Reason;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.InUseException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One {@link Ending}, with its words and its cause.
 *
 * @param explanation a sentence without a full stop
 */
public record EndReason(Ending ending, String explanation, Optional<Throwable> cause) {
  public static final EndReason CLOSED = of(Ending.CLOSED, "it was asked to stand down");
  public static final EndReason RESIGNED = of(Ending.RESIGNED, "it has handed over");
  public static final EndReason HANDED_OVER = of(Ending.HANDED_OVER, "it has handed over");
  static final EndReason SLOW_DISK =
      of(
          Ending.HANDED_OVER,
          "it has handed over, because its disk stays behind those of the others");
  static final EndReason ANOTHER_DIRECTORY =
      of(
          Ending.HANDED_OVER,
          "it has handed over, because another directory is at the path of its storage");
  static final EndReason LEASE_LOST =
      leaseLost(
          "it was cut off from the election, stopped for longer than the lease, or another master"
              + " has taken over");

  /** Made in advance, for when there is no memory to describe the real reason. */
  public static final EndReason UNEXPLAINED =
      fault("as the term ended", new OutOfMemoryError("the reason could not be recorded"));

  static EndReason of(Ending ending, String explanation) {
    return new EndReason(ending, explanation, Optional.empty());
  }

  static EndReason of(RegistrarEnd end) {
    String words =
        end.ending() == Ending.REGISTRAR_CLOSED
            ? "its registrar was closed by the application, as by try-with-resources; leave that to"
                + " the elector, or call handOver()"
            : end.termination().explanation();
    return new EndReason(end.ending(), words, end.termination().cause().map(Throwable.class::cast));
  }

  static EndReason leaseLost(String why) {
    return of(Ending.LEASE_LOST, "its lease was lost: " + why);
  }

  public static EndReason fault(String where, Throwable fault) {
    String what = OutOfMemory.describe(fault) + MixedReleases.adviceAfter(fault);
    return new EndReason(Ending.FAULT, "a fault " + where + ": " + what, Optional.of(fault));
  }

  public static EndReason notOpened(Exception e) {
    boolean mayPass =
        e instanceof UnavailableException || e instanceof InUseException || isTurnedAway(e);
    return new EndReason(
        mayPass ? Ending.OPENING_MUST_WAIT : Ending.OPENING_REFUSED,
        "the storage cannot be opened: " + Causes.message(e),
        Optional.of(e));
  }

  /** The election failed with something other than {@code UnavailableException}. */
  public static EndReason notElected(Exception e) {
    boolean mayPass = e instanceof ClosedException || isTurnedAway(e);
    return new EndReason(
        mayPass ? Ending.TAKEOVER_LOST_STORAGE : Ending.TAKEOVER_REFUSED,
        "the election is refused: " + Causes.message(e),
        Optional.of(e));
  }

  public static EndReason notRecovered(UnfitRegistryException e) {
    Throwable cause = e.getCause();
    if (e.hasMoved()) {
      return refused(Ending.TAKEOVER_FINDS_MOVE, e);
    } else if (e.isAtOperationLimit()) {
      return of(Ending.AT_OPERATION_LIMIT, String.valueOf(e.getMessage()));
    } else if (cause instanceof FencedException) {
      return new EndReason(
          Ending.TAKEOVER_MUST_WAIT,
          "another master took over first: " + e.getMessage(),
          Optional.of(e.forEmbedder()));
    } else if (cause instanceof UnavailableException) {
      return refused(Ending.TAKEOVER_MUST_WAIT, e);
    }
    boolean mayPass =
        cause instanceof CommitUnknownException
            || cause instanceof ClosedException
            || cause instanceof TimeoutException
            || isTurnedAway(cause);
    return refused(mayPass ? Ending.TAKEOVER_LOST_STORAGE : Ending.TAKEOVER_REFUSED, e);
  }

  public static EndReason refused(Ending ending, UnfitRegistryException e) {
    return new EndReason(ending, String.valueOf(e.getMessage()), Optional.of(e.forEmbedder()));
  }

  /**
   * Makes a rejection final for an elector that has never had to reopen its storage. Nothing shows
   * that its settings have ever worked, so it must not retry for ever. That includes a read-only
   * server, for which the backend has already waited as long as opening may take.
   */
  public EndReason atFirstOpening() {
    Throwable why = cause.orElse(null);
    if (!isTurnedAway(why)) {
      return this;
    } else if (ending == Ending.OPENING_MUST_WAIT) {
      return as(
          why instanceof UnavailableException
              ? Ending.FIRST_OPENING_READ_ONLY
              : Ending.OPENING_REFUSED);
    }
    return ending == Ending.TAKEOVER_LOST_STORAGE && why instanceof IncompatibleException
        ? as(Ending.TAKEOVER_REFUSED)
        : this;
  }

  private static boolean isTurnedAway(@Nullable Throwable failure) {
    return failure instanceof StorageException storage
        ? storage.isTurnedAway()
        : failure instanceof UnreadableLoginException;
  }

  EndReason withoutElection() {
    return ending.reason == Reason.LOST_LEAD
        ? new EndReason(
            Ending.FENCED_WITHOUT_ELECTION,
            explanation + "; this storage has no election, so only one master at a time may use it",
            cause)
        : this;
  }

  EndReason as(Ending other) {
    return new EndReason(other, explanation, cause);
  }

  public Reason reason() {
    return ending.reason;
  }

  public Remedy remedy() {
    return ending.remedy;
  }

  public boolean standsByAgain(AfterLostLead choice) {
    return ending.next(choice == AfterLostLead.STANDBY) == Next.STANDS_BY;
  }

  /** The public form of this end. */
  public LeaderEnd end(AfterLostLead choice) {
    return new LeaderEnd(
        ending.reason, explanation, ending.next(choice == AfterLostLead.STANDBY), cause);
  }
}
