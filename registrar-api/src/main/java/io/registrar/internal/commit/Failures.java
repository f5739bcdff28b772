package io.registrar.internal.commit;

import io.registrar.RegistrarException;
import io.registrar.Termination;
import org.jspecify.annotations.Nullable;

/** Makes the promised exceptions, which only their own package can construct. */
public interface Failures {
  RegistrarException busy(String message);

  RegistrarException unreachable(String message, Throwable cause);

  RegistrarException unknown(String message, @Nullable Throwable cause);

  RegistrarException ended(Termination termination);

  Exception moved(String message);
}
