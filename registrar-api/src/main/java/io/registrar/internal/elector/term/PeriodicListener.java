package io.registrar.internal.elector.term;

import io.registrar.Registrar;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.LeaderTask;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a task for as long as a term lasts, whatever becomes of a single run. */
public final class PeriodicListener implements LeaderListener {
  private static final Duration LEASE_POLL = Duration.ofMillis(20);

  private final Duration pause;
  private final LeaderTask task;
  private final String name;

  public PeriodicListener(Duration pause, LeaderTask task) {
    this.task = Objects.requireNonNull(task, "task");
    if (pause.isNegative() || pause.isZero()) {
      throw new IllegalArgumentException("the pause between runs must be positive, not " + pause);
    }
    this.pause = pause;
    // A lambda has no name of its own, so messages name the caller of LeaderListener.every.
    String origin =
        StackWalker.getInstance()
            .walk(frames -> frames.skip(2).findFirst())
            .map(it -> " from " + it)
            .orElse("");
    Class<?> type = task.getClass();
    this.name = "the periodic task" + (type.isSynthetic() ? "" : " " + type.getName()) + origin;
  }

  @Override
  public void startLeading(Registrar registrar) throws InterruptedException {
    LeadingRegistrar inner = LeadingRegistrar.of(registrar);
    // Empty if an embedder calls this on a thread of its own, which it stops with an interrupt.
    Optional<Term> term = ListenerThread.currentTerm();
    BooleanSupplier over =
        () ->
            term.map(Term::isOver).orElseGet(inner::isEnding)
                || inner.isFailing()
                || registrar.hasTerminated();
    try (TaskFailures failures = new TaskFailures(name, log(), inner.calls())) {
      while (!over.getAsBoolean()) {
        boolean mayRun = term.map(Term::holdsLease).orElse(true);
        if (mayRun && !over.getAsBoolean()) {
          runOnce(registrar, over, failures);
        }
        term.ifPresent(it -> it.awaitEnd(mayRun ? pause : LEASE_POLL));
        // A run may swallow or set the interrupt flag, so clear it and rely on the term's state.
        Thread.interrupted();
        if (term.isEmpty() && !over.getAsBoolean()) {
          TimeUnit.NANOSECONDS.sleep(TimeUnit.NANOSECONDS.convert(pause));
        }
      }
    }
  }

  private void runOnce(Registrar registrar, BooleanSupplier over, TaskFailures failures) {
    try {
      task.run(registrar);
      failures.succeeded();
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) { // an overflow of the stack would end each successor too
      if (over.getAsBoolean()) {
        log()
            .warn(
                "{} was in mid-run when its term ended, so the next leader may repeat its work"
                    + " (holdLead() lets a run finish before a stop): {}",
                name,
                e.toString());
        log().debug("where the run has ended", e);
      } else {
        failures.failed(e);
      }
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** Not a constant, because a listener may be declared before {@code main} has set up logging. */
  private static Logger log() {
    return LoggerFactory.getLogger(PeriodicListener.class);
  }
}
