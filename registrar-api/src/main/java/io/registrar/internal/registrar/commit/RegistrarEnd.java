package io.registrar.internal.registrar.commit;

import io.registrar.RegistryMovedException;
import io.registrar.Termination;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.spi.DurationText;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;

/** How a registrar ends: for its elector, and as its callers are told. */
public record RegistrarEnd(Ending ending, Termination termination) {
  static final RegistrarEnd CLOSED = of(Ending.REGISTRAR_CLOSED, "it was closed", Optional.empty());

  public static RegistrarEnd of(Ending ending, String why, Optional<StorageException> cause) {
    Termination.Reason reason =
        switch (ending) {
          case REGISTRAR_CLOSED -> Termination.Reason.CLOSED;
          case FENCED -> Termination.Reason.FENCED;
          case OUTCOME_UNKNOWN -> Termination.Reason.OUTCOME_UNKNOWN;
          case STORAGE_FAILED, STORAGE_DAMAGED, MOVED -> Termination.Reason.STORAGE_FAILED;
          case AT_OPERATION_LIMIT, FAULT -> Termination.Reason.FAULT;
          default -> throw new IllegalArgumentException("no registrar ends as " + ending);
        };
    return new RegistrarEnd(ending, new Termination(reason, why, cause));
  }

  /** The cause is for callers, who are promised a {@link RegistryMovedException} in it. */
  static RegistrarEnd moved(String where) {
    return of(
        Ending.MOVED,
        where,
        Optional.of(new IncompatibleException(where, new RegistryMovedException(where))));
  }

  static RegistrarEnd atLimit(Duration limit) {
    return of(
        Ending.AT_OPERATION_LIMIT,
        "an operation or an observer has not returned within the operation limit of "
            + DurationText.format(limit)
            + "; the log shows where it is stuck",
        Optional.empty());
  }

  static RegistrarEnd fault(Throwable fault) {
    return of(Ending.FAULT, "unexpected error: " + OutOfMemory.describe(fault), Optional.empty());
  }
}
