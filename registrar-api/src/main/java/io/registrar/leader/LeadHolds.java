package io.registrar.leader;

import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the work for which a term delays a voluntary end. Thread-safe. */
final class LeadHolds {
  private static final Logger LOG = LoggerFactory.getLogger(LeadHolds.class);

  /** A shutdown has 20 seconds in all, and needs a few of them to end the term and close. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

  private final Set<Object> held = new HashSet<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private boolean ending;

  /** Takes a hold; returns empty once the term has been asked to end. */
  synchronized Optional<Watch> take() {
    if (ending) {
      return Optional.empty();
    }
    Object hold = new Object();
    held.add(hold);
    return Optional.of(() -> release(hold));
  }

  /**
   * Refuses new holds, and runs the task once all holds are released or the time is up. Does not
   * block.
   */
  void thenEnd(Runnable end) {
    synchronized (this) {
      ending = true;
    }
    release(this);
    released
        .completeOnTimeout(false, LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS)
        .thenAccept(
            inTime -> {
              end.run();
              if (!inTime) {
                LOG.warn(
                    "the term ends although some work still holds the lead after {} s",
                    LONGEST_WAIT.toSeconds());
              }
            });
  }

  private void release(Object hold) {
    boolean last;
    synchronized (this) {
      held.remove(hold);
      last = ending && held.isEmpty();
    }
    if (last) {
      released.complete(true);
    }
  }
}
