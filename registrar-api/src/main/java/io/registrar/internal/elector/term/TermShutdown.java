package io.registrar.internal.elector.term;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The order in which a term ends. Thread-safe.
 *
 * <ol>
 *   <li>{@link #awaitHolds}: a voluntary end first waits for work that holds the lead.
 *   <li>{@link #begin}: the term stops taking requests, expiring records and marking agents.
 *   <li>{@link #finish}: the listeners stop.
 *   <li>The registrar commits what is queued, and closes.
 *   <li>The lease is released, when no commit is in flight any more.
 * </ol>
 *
 * <p>Whoever ends the term takes the first two steps, which do not block; the elector's thread
 * takes the others. {@link Shutdown} leaves time for the limits of steps 1 and 3.
 */
final class TermShutdown {
  static final Duration FOR_HOLDS = Duration.ofSeconds(15);
  static final Duration FOR_THE_LISTENER = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(TermShutdown.class);

  /** Completes with the first reason, in step 2. */
  final CompletableFuture<EndReason> over = new CompletableFuture<>();

  private final LeadingRegistrar registrar;
  private final StandingCell.Reporter reporter;
  private final Runnable closeAndResign;

  /** Ends step 1: false if its time ran out, true if no hold is left or step 2 has come. */
  private final CompletableFuture<Boolean> holdsEnded = new CompletableFuture<>();

  @GuardedBy("this")
  private final Set<Object> holds = new HashSet<>();

  /** Whether step 1 has begun, so that no new hold is given. */
  @GuardedBy("this")
  private boolean asked;

  TermShutdown(
      LeadingRegistrar registrar, StandingCell.Reporter reporter, Optional<LeaseKeeper> lease) {
    this.registrar = registrar;
    this.reporter = reporter;
    this.closeAndResign =
        OutOfMemory.retrying(() -> registrar.close(() -> lease.ifPresent(LeaseKeeper::resign)));
  }

  /** Takes a hold; returns empty from step 1 on. */
  synchronized Optional<Watch> hold() {
    if (asked || over.isDone()) {
      return Optional.empty();
    }
    Object hold = new Object();
    holds.add(hold);
    return Optional.of(() -> releaseHold(hold));
  }

  private void releaseHold(Object hold) {
    boolean last;
    synchronized (this) {
      holds.remove(hold);
      last = asked && holds.isEmpty();
    }
    if (last) {
      holdsEnded.complete(true);
    }
  }

  /** Step 1. The result completes once no hold is left, the time is up or the term is over. */
  CompletableFuture<Boolean> awaitHolds() {
    synchronized (this) {
      asked = true;
    }
    releaseHold(this);
    return registrar.calls().watcher.completeAfter(FOR_HOLDS, holdsEnded, false);
  }

  /**
   * Stops record expiry and the marking of agents, because renewals can no longer arrive. This is
   * part of step 2, but an embedder that rejects requests earlier calls it earlier.
   */
  void markEnding() {
    registrar.markEnding();
  }

  /** The part of step 2 that need not wait for the reason. */
  void stopServing() {
    markEnding();
    reporter.accept(StandingEvent.Step.TERM_ENDING);
  }

  /** Tells watches that they may miss another master's commits. It can come in any step. */
  void markLost() {
    reporter.accept(StandingEvent.Step.TERM_LOST);
  }

  /** Step 2. Returns whether this was the first reason. */
  boolean begin(EndReason why) {
    boolean first;
    try {
      stopServing();
    } finally { // even if the heap is full
      first = over.complete(why);
    }
    holdsEnded.complete(true);
    return first;
  }

  /** Starts the listeners unless the term is over, waits for step 2, and runs steps 3 to 5. */
  EndReason finish(TermListeners listeners) {
    try {
      if (over.isDone()) {
        return over.join();
      }
      listeners.start();
      registrar.handedOut();
      return listeners.stop(over.join(), FOR_THE_LISTENER);
    } finally {
      closeAndResign.run();
      if (!holdsEnded.getNow(true)) {
        LOG.warn(
            "the term has ended although some work still held the lead after {} s",
            FOR_HOLDS.toSeconds());
      }
    }
  }
}
