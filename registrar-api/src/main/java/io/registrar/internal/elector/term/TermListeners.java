package io.registrar.internal.elector.term;

import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The listeners of one term, each on its own thread. */
final class TermListeners {
  private final List<ListenerThread> threads = new ArrayList<>();
  private final LeaderListener listener;
  private final Term term;
  private final Supplier<AfterLostLead> choice;
  private final LateRuns lateRuns;

  TermListeners(
      LeaderListener listener, Term term, Supplier<AfterLostLead> choice, LateRuns lateRuns) {
    this.listener = listener;
    this.term = term;
    this.choice = choice;
    this.lateRuns = lateRuns;
  }

  void start() {
    try {
      for (LeaderListener member : ListenerList.flatten(listener)) {
        String name = threads.isEmpty() ? "leader" : "leader-" + (threads.size() + 1);
        ListenerThread thread = new ListenerThread(name, member, term, choice);
        thread.start();
        threads.add(thread);
      }
    } catch (OutOfMemoryError noThread) { // those that have started must still be stopped
      term.end(EndReason.fault("in the elector", noThread));
    }
  }

  /** Stops all listeners in parallel and waits. Returns the first fault, or else {@code why}. */
  EndReason stop(EndReason why, Duration limit) {
    AfterLostLead now = choice.get();
    boolean standsBy =
        term.canBeHandedOver() && now == AfterLostLead.STANDBY && why.standsByAgain(now);
    var verdicts = threads.stream().map(thread -> thread.stop(limit, standsBy)).toList();
    List<EndReason> faults = verdicts.stream().flatMap(verdict -> verdict.join().stream()).toList();
    if (!faults.isEmpty()) {
      return faults.get(0);
    }
    lateRuns.note(threads, limit);
    return why;
  }
}
