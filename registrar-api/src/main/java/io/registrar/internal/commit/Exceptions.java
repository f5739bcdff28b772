package io.registrar.internal.commit;

import io.registrar.RegistrarException;
import io.registrar.Termination;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes the exceptions that callers get. Only {@code io.registrar} can reach their constructors.
 */
public abstract class Exceptions {
  private static volatile @Nullable Exceptions maker;

  /** Called before the first registrar exists, and so before any code of this package runs. */
  protected static void makeWith(Exceptions given) {
    maker = given;
  }

  static Exceptions make() {
    return Objects.requireNonNull(maker);
  }

  public abstract RegistrarException busy(String message);

  public abstract RegistrarException unreachable(String message, Throwable cause);

  public abstract RegistrarException unknown(String message, @Nullable Throwable cause);

  public abstract RegistrarException ended(Termination termination);

  public abstract Exception moved(String message);
}
