package io.registrar.spring.internal.forward;

import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Remembers why the last write that could not reach the leader failed, for the elector's warnings.
 * It takes no instance out of order, because a leader that is only busy fails all standbys at once.
 * Thread-safe.
 */
final class FailedForwards {
  private static final Duration REMEMBERED = Duration.ofMinutes(1);

  private record Failure(String host, String words, Deadline forgotten) {}

  private final AtomicReference<@Nullable Failure> last = new AtomicReference<>();

  /** Records connection failures only, because refusals are normal during a handover. */
  void note(String host, UnavailableException why) {
    if (!(why.getCause() instanceof IOException)) {
      return;
    }
    String words = "a write could not be forwarded to the leader: " + why.getMessage();
    last.set(new Failure(host, words, Deadline.after(REMEMBERED)));
  }

  /** Ends only a warning for the same host, because each host may have a certificate of its own. */
  void passed(String host) {
    Failure failure = last.get();
    if (failure != null && failure.host.equals(host)) {
      last.compareAndSet(failure, null);
    }
  }

  Optional<String> warning() {
    return Optional.ofNullable(last.get())
        .filter(failure -> !failure.forgotten.hasPassed())
        .map(Failure::words);
  }
}
