package io.registrar.internal.registrar.commit;

import io.registrar.OutcomeUnknownException;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistrarException;
import io.registrar.RegistrarObserver.Failure;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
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
 * @param end how the registrar ends
 * @param exception the exception for in-flight operations
 * @param failure their category in metrics
 */
public record SessionFailure(
    RegistrarEnd end, Supplier<RegistrarException> exception, Failure failure) {

  /** Classifies any storage exception except {@code UnavailableException}. */
  public static SessionFailure of(StorageException e) {
    if (e instanceof CommitUnknownException) {
      return unknown("the outcome of a commit is unknown: " + e.getMessage(), Optional.of(e));
    }
    if (e instanceof FencedException) {
      return ended(
          Ending.FENCED, "another leader has taken over: " + e.getMessage(), Optional.of(e));
    }
    boolean damaged =
        e instanceof DamagedException || (e instanceof IncompatibleException && !e.isTurnedAway());
    return ended(
        damaged ? Ending.STORAGE_DAMAGED : Ending.STORAGE_FAILED,
        "the storage failed: " + e.getMessage(),
        Optional.of(e));
  }

  /** A commit overran its timeout, in violation of the storage contract. */
  static SessionFailure overdueCommit(Duration waited, Duration given) {
    return unknown(overdue("a commit", waited, given), Optional.empty());
  }

  /** A confirmation overran its timeout, in violation of the storage contract. */
  static SessionFailure overdueConfirmation(Duration waited, Duration given) {
    return ended(Ending.STORAGE_FAILED, overdue("a confirmation", waited, given), Optional.empty());
  }

  /** An unexpected exception while a commit was in flight. */
  static SessionFailure faultDuringCommit(Throwable fault) {
    return new SessionFailure(
        RegistrarEnd.fault(fault),
        () -> new OutcomeUnknownException("unexpected error during the commit", fault),
        Failure.FAULT);
  }

  private static SessionFailure ended(Ending ending, String why, Optional<StorageException> cause) {
    RegistrarEnd end = RegistrarEnd.of(ending, why, cause);
    return new SessionFailure(
        end,
        () -> new RegistrarEndedException(end.termination()),
        ending == Ending.FENCED ? Failure.FENCED : Failure.STORAGE_FAILED);
  }

  private static SessionFailure unknown(String why, Optional<StorageException> cause) {
    return new SessionFailure(
        RegistrarEnd.of(Ending.OUTCOME_UNKNOWN, why, cause),
        () ->
            new OutcomeUnknownException(
                "it is not known whether this took effect: " + why, cause.orElse(null)),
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
