package io.registrar.tck.fault.internal;

import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.UnavailableException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Something has not happened in time. That is the storage's fault unless the machine was
 * starved, which {@link MachineLoad} tells.
 */
public final class TooLate extends AssertionError {
  private static final long serialVersionUID = 1L;
  private static final int DEEPEST_CAUSE = 20;

  private static final Pattern NAMES =
      Pattern.compile("\\b(TooLate|UnavailableException|CommitUnknownException)\\b");

  private final @Nullable CallTime time;

  public TooLate(String what) {
    super(what);
    time = null;
  }

  /** One call has ended late. */
  public TooLate(CallTime time) {
    super(time.toString());
    this.time = time;
  }

  /** The late call that caused this failure, if one did. */
  public static Optional<CallTime> callIn(Throwable failure) {
    return causes(failure)
        .flatMap(cause -> Stream.ofNullable(cause instanceof TooLate late ? late.time : null))
        .findFirst();
  }

  /** Fails unless it was in time. */
  public static void unless(boolean inTime, Supplier<String> what) {
    if (!inTime) {
      throw new TooLate(what.get());
    }
  }

  /**
   * Converts another process's error message to a failure: {@code TooLate} if it names a timeout.
   */
  public static AssertionError orWorse(String words) {
    return NAMES.matcher(words).find() ? new TooLate(words) : new AssertionError(words);
  }

  /** Whether a lack of time can have caused this failure; it cannot cause a wrong answer. */
  public static boolean explains(Throwable failure) {
    return causes(failure)
        .takeWhile(cause -> !(cause instanceof Judged))
        .anyMatch(
            cause ->
                cause instanceof TooLate
                    || cause instanceof UnavailableException
                    || cause instanceof CommitUnknownException
                    || cause instanceof TimeoutException);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
        .limit(DEEPEST_CAUSE);
  }
}
