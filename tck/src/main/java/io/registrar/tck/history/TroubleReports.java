package io.registrar.tck.history;

import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * [Internal] Asks the methods by which a storage reports trouble (rule 11), during a fault and
 * after it. A master that is out of order writes nothing, so a report must end without a commit.
 */
public final class TroubleReports {
  /** A backend may look for the cause in the background, and need a while to see it gone. */
  private static final Duration CLEARS_WITHIN = Duration.ofSeconds(10);

  private static final long POLL_NANOS = 50_000_000;

  private TroubleReports() {}

  /** Asks each method at a fault that deletes no file; returns what {@code whyUnwritable} says. */
  public static Optional<String> ask(Storage storage, String when) {
    answer("deletedFile()", when, storage::deletedFile)
        .ifPresent(
            file -> {
              throw new Finding(
                  "11", "deletedFile() names " + file + " " + when + ", but no file was deleted");
            });
    return askForWords(storage, when);
  }

  /** As {@link #ask}, but leaves {@code deletedFile} to the caller. */
  public static Optional<String> askForWords(Storage storage, String when) {
    for (String warning : answer("warnings()", when, storage::warnings)) {
      words("warnings()", when, () -> Optional.of(warning));
    }
    return words("whyUnwritable()", when, storage::whyUnwritable);
  }

  /** Asks a leadership that has ended. */
  public static void askWhyLost(Leadership ended, String when) {
    words("whyLost()", when, ended::whyLost);
  }

  /** Once a fault is over, waits for {@code whyUnwritable} to be empty; returns what remains. */
  public static Optional<String> lingering(Storage storage, String when) {
    Deadline end = Deadline.after(CLEARS_WITHIN);
    Optional<String> why = ask(storage, when);
    while (why.isPresent() && !end.hasPassed()) {
      LockSupport.parkNanos(POLL_NANOS);
      why = ask(storage, when);
    }
    return why;
  }

  /** For a failure after which the storage must take the next commit. */
  public static void mustClear(Storage storage, String when) {
    Optional<String> why = lingering(storage, when);
    if (why.isPresent()) {
      throw outdated(why.get(), when);
    }
  }

  /** The failure of a storage whose report lingers although it can commit. */
  public static Finding outdated(String why, String when) {
    return new Finding(
        "11",
        "whyUnwritable() still says '%s' %s s %s, although a commit is possible; it must become empty without one"
            .formatted(why, Deadline.scaled(CLEARS_WITHIN).toSeconds(), when));
  }

  private static Optional<String> words(
      String method, String when, Supplier<Optional<String>> call) {
    Optional<String> text = answer(method, when, call);
    if (text.filter(String::isBlank).isPresent()) {
      throw new Finding("11", method + " is blank " + when);
    }
    return text;
  }

  private static <T> T answer(String method, String when, Supplier<T> call) {
    try {
      return call.get();
    } catch (RuntimeException e) {
      Finding finding = new Finding("11", method + " throws " + e + " " + when);
      finding.initCause(e);
      throw finding;
    }
  }
}
