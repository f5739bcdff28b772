package io.registrar.internal.elector.term;

import io.registrar.spi.DurationText;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The runs of periodic tasks that have outlasted their term. Their master stays out of the election
 * until they return, so that two runs of a task never overlap. Thread-safe; no method blocks.
 */
public final class LateRuns {
  /**
   * Only a restart clears a run that hangs for ever, so the elector ends this long after the term.
   */
  public static final Duration LIMIT = Duration.ofMinutes(5);

  private final Duration limit;

  /** The listener threads that were last noted, less those seen to have returned. */
  private List<ListenerThread> late = List.of();

  /** When the threads in {@link #late} exceed the limit. */
  private Deadline end = Deadline.after(Duration.ZERO);

  /** Once present it stays, even if the run returns after all. */
  private Optional<EndReason> overdue = Optional.empty();

  public LateRuns(Duration limit) {
    this.limit = limit;
  }

  /**
   * Tracks the listener threads of a term that has ended. {@code waited} counts against the limit.
   */
  synchronized void note(List<ListenerThread> threads, Duration waited) {
    late = List.copyOf(threads);
    end = Deadline.after(limit.minus(waited));
  }

  /** Why the master stays out of the election; empty if no run is late. */
  public synchronized Optional<String> trouble() {
    return names()
        .map(
            tasks ->
                "a run of "
                    + tasks
                    + " has outlasted its term, so this master stays out of the election until it returns,"
                    + " and ends if that takes "
                    + DurationText.format(limit));
  }

  /** Why the elector must end; empty until a run has exceeded the limit. */
  public synchronized Optional<EndReason> overdue() {
    if (overdue.isEmpty()) {
      overdue = names().filter(any -> end.hasPassed()).map(this::faultOf);
    }
    return overdue;
  }

  private EndReason faultOf(String tasks) {
    String what =
        "a run of "
            + tasks
            + " has not returned "
            + DurationText.format(limit)
            + " after its term; restart this master, and give the task's sockets timeouts";
    return EndReason.fault("in the master", new IllegalStateException(what));
  }

  private Optional<String> names() {
    if (late.isEmpty()) {
      return Optional.empty();
    }
    late = late.stream().filter(it -> !it.hasReturned()).toList(); // frees the term's records
    return late.stream()
        .map(it -> it.listener.toString())
        .reduce((all, one) -> all + " and of " + one);
  }
}
