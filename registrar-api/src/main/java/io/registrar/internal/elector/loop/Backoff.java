package io.registrar.internal.elector.loop;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.GrowingPause;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.elector.term.EndReason;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Exponential backoff with jitter, so that masters that failed together do not retry together. Not
 * thread-safe.
 */
final class Backoff {
  private static final int QUICK_RETRIES_OF_A_DISK = 8;
  private static final Duration FOR_A_FAILING_DISK = Duration.ofSeconds(10);
  private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final GrowingPause pause = GrowingPause.forTakeover();

  private int diskFailures;

  /**
   * A single master's takeovers on a disk that stays full become rare, because each writes to that
   * disk and to the log.
   */
  long nextMillis(EndReason why, Optional<OpenStorage> open) {
    boolean alone = open.filter(OpenStorage::isExclusive).isPresent();
    boolean ofDisk = alone && Causes.find(why.cause().orElse(null), IOException.class).isPresent();
    diskFailures = ofDisk ? diskFailures + 1 : 0;
    Duration next = diskFailures > QUICK_RETRIES_OF_A_DISK ? FOR_A_FAILING_DISK : pause.next();
    long ceiling = next.toMillis();
    return ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling + 1);
  }

  /** Resets the backoff after a long term. */
  void led(long nanos) {
    if (nanos >= STEADY_NANOS) {
      pause.reset();
      diskFailures = 0;
    }
  }
}
