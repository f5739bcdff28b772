package io.registrar.internal.elector.term;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallSlot;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderListener;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that calls one listener's {@code startLeading} and {@code stopLeading} in one term.
 */
final class ListenerThread {
  private static final Logger LOG = LoggerFactory.getLogger(ListenerThread.class);

  private static final ThreadLocal<Term> TERM = new ThreadLocal<>();

  final LeaderListener listener;
  private final Term term;

  private final LeadingRegistrar inner;
  private final TermShutdown ending;
  private final Supplier<AfterLostLead> choice;
  private final Thread thread;

  /**
   * Completes when {@code stopLeading} has ended or the limit has passed, with the fault, if any.
   */
  private final CompletableFuture<Optional<EndReason>> stopped = new CompletableFuture<>();

  /** Completes when the listener's code has ended on this thread, however late. */
  private final CompletableFuture<Boolean> returned = new CompletableFuture<>();

  /** True until {@code startLeading} has ended. Only so long may {@link #stop} interrupt. */
  @GuardedBy("this")
  private boolean starting = true;

  ListenerThread(String name, LeaderListener listener, Term term, Supplier<AfterLostLead> choice) {
    this.listener = listener;
    this.term = term;
    this.inner = term.registrar();
    this.ending = term.ending;
    this.choice = choice;
    this.thread = Daemons.unstarted(name, this::lead);
  }

  /** The term whose listener runs on the calling thread, however that listener was wrapped. */
  static Optional<Term> currentTerm() {
    return Optional.ofNullable(TERM.get());
  }

  void start() {
    thread.start();
  }

  boolean hasReturned() {
    return returned.isDone();
  }

  /**
   * Interrupts {@code startLeading}. The result completes within the limit, and is empty if all
   * went well. Does not block.
   *
   * @param tasksMayBeLate whether it is no fault if a periodic task's run exceeds the limit
   */
  CompletableFuture<Optional<EndReason>> stop(Duration limit, boolean tasksMayBeLate) {
    synchronized (this) {
      if (starting) {
        thread.interrupt();
      }
    }
    CallSlot call = inner.calls().slot();
    call.enter(CallSite.LEADER_LISTENER, thread, Duration.ZERO);
    returned.thenRun(call::close);
    boolean isTask = listener instanceof PeriodicListener;
    String late =
        (isTask ? listener + " has not returned" : "it has not stopped leading")
            + " within "
            + limit.toSeconds()
            + " seconds";
    Optional<EndReason> ifLate =
        isTask && tasksMayBeLate
            ? Optional.empty()
            : Optional.of(EndReason.fault("in the master", new IllegalStateException(late)));
    return inner.calls().watcher.completeAfter(limit, stopped, ifLate);
  }

  private void lead() {
    try {
      TERM.set(term);
      startLeading();
      synchronized (this) { // prevents further interrupts
        starting = false;
        Thread.interrupted();
      }
      stopLeading(ending.over.join());
    } finally {
      returned.complete(true);
    }
  }

  private void startLeading() {
    try {
      listener.startLeading(term.registrar());
    } catch (Throwable e) {
      try {
        if (inner.isFailing()) {
          // The listener failed with its registrar, whose termination decides how the term ends.
          LOG.debug("the master's work has failed with its registrar", e);
        } else if (ending.begin(EndReason.fault("in the master, as it began to lead", e))) {
          failed("startLeading", e);
        } else {
          LOG.debug("the master was interrupted", e); // expected of a listener that blocks
        }
      } catch (OutOfMemoryError again) {
        ending.begin(EndReason.UNEXPLAINED);
      }
    }
  }

  private void stopLeading(EndReason why) {
    try {
      listener.stopLeading(why.end(choice.get()));
      returned.complete(true); // first, or the elector could take it for late
      stopped.complete(Optional.empty());
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      try {
        failed("stopLeading", e);
      } finally {
        stopped.complete(Optional.of(EndReason.fault("in the master, as it stopped leading", e)));
      }
    }
  }

  private void failed(String method, Throwable failure) {
    inner.calls().threw(CallSite.LEADER_LISTENER, failure);
    LOG.error("the listener's {} has failed, which ends the elector", method, failure);
  }
}
