package io.registrar.leader.internal.state;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Calls a default method that the storage's interfaces have gained since a backend was written. A
 * dynamic proxy does not inherit the default. It usually answers an unknown method with null or an
 * {@link UnsupportedOperationException}, and such a backend is still healthy.
 */
public final class OptionalMethod {
  private OptionalMethod() {}

  public static <T> Optional<T> ask(Supplier<Optional<T>> method) {
    try {
      return Objects.requireNonNullElse(method.get(), Optional.empty());
    } catch (UnsupportedOperationException notImplemented) {
      return Optional.empty();
    }
  }
}
