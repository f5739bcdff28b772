package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.record.Registry;
import io.registrar.spi.DurationText;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One call of {@link LeaderElector#current}. It goes on through failovers until its time is up. */
final class CurrentRead {
  private static final long PAUSE_MILLIS = 50;

  private CurrentRead() {}

  static Registry within(Duration timeout, ElectorLoop loop, ElectorState state)
      throws UnavailableException, InterruptedException {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("a read's timeout must be positive; got " + timeout);
    }
    Deadline deadline = Deadline.after(timeout);
    while (true) {
      try {
        Optional<Registrar> leads = loop.registrar();
        if (leads.isEmpty()) {
          return state.copy().current(deadline);
        }
        leads.get().confirmLeadership(Duration.ofNanos(deadline.leftNanos()));
        return leads.get().registry();
      } catch (StorageException | RegistrarException e) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline.leftNanos());
        if (left <= PAUSE_MILLIS || state.closing().isDone()) {
          throw new UnavailableException(
              "the current records could not be read within "
                  + DurationText.format(timeout)
                  + ": "
                  + e.getMessage(),
              e);
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }
}
