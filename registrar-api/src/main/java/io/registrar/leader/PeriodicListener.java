package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.internal.DeduplicatedWarning;
import io.registrar.internal.calls.Place;
import io.registrar.internal.commit.LeadingRegistrar;
import io.registrar.internal.commit.TopPackage;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a task for as long as a term lasts, whatever becomes of a single run. */
record PeriodicListener(Duration pause, LeaderTask task) implements LeaderListener {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicListener.class);

  PeriodicListener {
    Objects.requireNonNull(task, "task");
    if (pause.isNegative() || pause.isZero()) {
      throw new IllegalArgumentException("the pause between runs must be positive, not " + pause);
    }
  }

  @Override
  public void startLeading(Registrar registrar) throws InterruptedException {
    LeadingRegistrar term = TopPackage.access().behind(registrar);
    DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
    while (!isEnding(term)) {
      try {
        task.run(registrar);
        warning.ended("the leader's periodic task works again");
      } catch (OutOfMemoryError e) {
        throw e;
      } catch (Throwable e) { // an overflow of the stack would end each successor too
        if (isEnding(term)) {
          LOG.debug("the periodic task has ended with its term", e);
        } else {
          term.calls().threw(Place.PERIODIC_TASK, e);
          warning.warn("the leader's periodic task has failed, and runs again", e);
        }
      }
      // A run may swallow the term's interrupt, or leave one of its own. So the term is asked.
      Thread.interrupted();
      if (!isEnding(term)) {
        TimeUnit.NANOSECONDS.sleep(TimeUnit.NANOSECONDS.convert(pause));
      }
    }
  }

  private static boolean isEnding(LeadingRegistrar term) {
    return term.sparesTheSilent() || term.isFailing() || term.hasTerminated();
  }
}
