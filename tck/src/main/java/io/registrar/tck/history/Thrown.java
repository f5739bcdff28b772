package io.registrar.tck.history;

import io.registrar.spi.StorageException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** [Internal] Formats a backend's exception with its causes, which hold the engine's error. */
public final class Thrown {
  private static final int MOST_CAUSES = 20;

  private Thrown() {}

  /** The outermost exception of the contract among a failure, its causes and what they suppress. */
  public static Optional<String> in(Throwable failure) {
    return chain(failure)
        .flatMap(it -> Stream.concat(Stream.of(it), Stream.of(it.getSuppressed())))
        .filter(StorageException.class::isInstance)
        .findFirst()
        .map(Thrown::text);
  }

  static String text(Throwable thrown) {
    return chain(thrown)
        .map(Throwable::toString)
        .distinct()
        .collect(Collectors.joining(", caused by "));
  }

  static Stream<Throwable> chain(Throwable first) {
    return Stream.iterate(first, cause -> cause != null, Throwable::getCause).limit(MOST_CAUSES);
  }
}
