package io.registrar.internal.commit;

import io.registrar.RegistrarException;
import io.registrar.RegistrarObserver.Failure;
import io.registrar.Termination;
import io.registrar.internal.OutOfMemory;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Maps a fatal storage failure to the registrar's termination and to the exception for in-flight
 * operations.
 *
 * @param termination how the registrar ends
 * @param exception the exception for in-flight operations
 * @param failure their category in metrics
 */
public record SessionFailure(
    Termination termination, Supplier<RegistrarException> exception, Failure failure) {
  static final Termination CLOSED =
      new Termination(Termination.Reason.CLOSED, "it was closed", Optional.empty());

  /** Classifies any storage exception except {@code UnavailableException}. */
  static SessionFailure of(StorageException e) {
    if (e instanceof CommitUnknownException) {
      return unknown("the outcome of a commit is unknown: " + e.getMessage(), Optional.of(e));
    }
    boolean fenced = e instanceof FencedException;
    Termination termination =
        new Termination(
            fenced ? Termination.Reason.FENCED : Termination.Reason.STORAGE_FAILED,
            (fenced ? "another leader has taken over: " : "the storage failed: ") + e.getMessage(),
            Optional.of(e));
    return new SessionFailure(
        termination,
        () -> Exceptions.make().ended(termination),
        fenced ? Failure.FENCED : Failure.STORAGE_FAILED);
  }

  /** The termination after a move's final commit. */
  static Termination moved(String where) {
    return new Termination(
        Termination.Reason.STORAGE_FAILED,
        where,
        Optional.of(new IncompatibleException(where, Exceptions.make().moved(where))));
  }

  /** A commit overran its timeout, in violation of the storage contract. */
  static SessionFailure overdueCommit(Duration waited, Duration given) {
    return unknown(overdue("a commit", waited, given), Optional.empty());
  }

  /** A confirmation overran its timeout, in violation of the storage contract. */
  static SessionFailure overdueConfirmation(Duration waited, Duration given) {
    Termination termination =
        new Termination(
            Termination.Reason.STORAGE_FAILED,
            overdue("a confirmation", waited, given),
            Optional.empty());
    return new SessionFailure(
        termination, () -> Exceptions.make().ended(termination), Failure.STORAGE_FAILED);
  }

  /** An unexpected exception while a commit was in flight. */
  static SessionFailure faultDuringCommit(Throwable fault) {
    return new SessionFailure(
        fault(fault),
        () -> Exceptions.make().unknown("unexpected error during the commit", fault),
        Failure.FAULT);
  }

  /** The termination after an unexpected exception. */
  static Termination fault(Throwable fault) {
    return new Termination(
        Termination.Reason.FAULT,
        "unexpected error: " + OutOfMemory.describe(fault),
        Optional.empty());
  }

  private static SessionFailure unknown(String why, Optional<StorageException> cause) {
    return new SessionFailure(
        new Termination(Termination.Reason.OUTCOME_UNKNOWN, why, cause),
        () ->
            Exceptions.make()
                .unknown("it is not known whether this took effect: " + why, cause.orElse(null)),
        Failure.OUTCOME_UNKNOWN);
  }

  private static String overdue(String call, Duration waited, Duration given) {
    return "the storage has not answered "
        + call
        + " within "
        + waited
        + ", although its timeout was "
        + given;
  }
}
