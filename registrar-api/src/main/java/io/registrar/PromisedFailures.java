package io.registrar;

import io.registrar.internal.commit.Failures;
import org.jspecify.annotations.Nullable;

/** Gives the writer this package's exceptions. */
final class PromisedFailures implements Failures {
  @Override
  public RegistrarException busy(String message) {
    return new BusyException(message, null);
  }

  @Override
  public RegistrarException unreachable(String message, Throwable cause) {
    return new UnreachableException(message, cause);
  }

  @Override
  public RegistrarException unknown(String message, @Nullable Throwable cause) {
    return new OutcomeUnknownException(message, cause);
  }

  @Override
  public RegistrarException ended(Termination termination) {
    return new RegistrarEndedException(termination);
  }

  @Override
  public Exception moved(String message) {
    return new RegistryMovedException(message);
  }
}
