package io.registrar.internal.elector.loop;

import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.internal.base.message.Causes;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.record.Registry;
import io.registrar.spi.DurationText;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;

/** One call of {@link LeaderElector#current}. */
final class CurrentRead {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private CurrentRead() {}

  /** Goes on through failovers until its time is up. */
  static Registry within(Duration timeout, ElectorLoop loop)
      throws UnavailableException, InterruptedException {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("a read's timeout must be positive; got " + timeout);
    }
    Deadline deadline = Deadline.after(timeout);
    boolean hadEnded = loop.ended().isDone();
    while (true) {
      try {
        Optional<Registrar> leads = loop.registrar();
        if (leads.isEmpty()) {
          return loop.state.storage.copy.current(deadline);
        }
        leads.get().confirmLeadership(Duration.ofNanos(deadline.leftNanos()));
        return leads.get().registry();
      } catch (StorageException | RegistrarException e) {
        if (Thread.interrupted()) { // a storage reports an interrupt as a failure
          throw new InterruptedException("interrupted while reading the current records");
        }
        LeaderEnd end = loop.ended().getNow(null);
        // Standing down is a failover like any other, for a read that is under way.
        boolean goesOn = end == null || (!hadEnded && end.reason() == LeaderEnd.Reason.CLOSED);
        if (!goesOn || loop.state.closing.isDone()) {
          throw unavailable(
              ", and this master has ended" + (end == null ? "" : " (" + end.explanation() + ")"),
              e);
        }
        if (!deadline.leaves(PAUSE)) {
          throw unavailable(" within " + DurationText.format(timeout), e);
        }
        Thread.sleep(PAUSE.toMillis());
      }
    }
  }

  private static UnavailableException unavailable(String how, Exception last) {
    return new UnavailableException(
        "the current records could not be read" + how + ": " + Causes.message(last), last);
  }
}
