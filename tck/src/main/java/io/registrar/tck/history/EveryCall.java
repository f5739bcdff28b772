package io.registrar.tck.history;

import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** [Internal] Shows that a storage is in working order, by making each call until it succeeds. */
public final class EveryCall {
  private EveryCall() {}

  /** Acquires, commits, confirms and reads. Nobody else may acquire in this time. */
  public static void mustSucceed(ObservedRegistry registry, Storage storage, Duration timeout) {
    Supplier<Optional<ObservedSession>> write =
        () ->
            registry
                .acquire(storage, Floor.NONE, timeout)
                .filter(session -> commitsAndConfirms(session, timeout));
    ObservedRegistry.patiently("7.3", "an acquire with a commit and a confirm", timeout, write);
    ObservedRegistry.patiently("7.3", "a read", timeout, () -> registry.read(storage, timeout));
    if (storage.headLookup().isPresent()) {
      ObservedRegistry.patiently(
          "7.3", "a readHead", timeout, () -> registry.readHead(storage, timeout));
    }
  }

  private static boolean commitsAndConfirms(ObservedSession session, Duration timeout) {
    boolean works =
        session.commit(BatchKind.SMALL, timeout).isPresent() && session.confirm(timeout);
    session.close();
    return works;
  }
}
