package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.Termination;
import io.registrar.internal.Daemons;
import io.registrar.internal.ForeignCall.Place;
import io.registrar.internal.ForeignCalls;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.commit.TopPackage;
import io.registrar.internal.standing.StandingCell;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One term of leadership. It stops the listener, closes the registrar and releases the lease in
 * that order, so that no commit is in flight when the next leader starts.
 */
final class Term {
  private static final Logger LOG = LoggerFactory.getLogger(Term.class);
  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_CHECK = Duration.ofSeconds(5);
  private static final long STOP_TIMEOUT_SECONDS = 10;

  private final StandingCell.Reporter reporter;
  private final Registrar registrar;
  private final Optional<ElectionLease> lease;
  private final LeaderListener listener;
  private final AfterLostLead choice;
  private final ForeignCalls calls;
  private final Runnable release;
  private final CompletableFuture<TermEnd> over = new CompletableFuture<>();
  private final CompletableFuture<Optional<TermEnd>> stopped = new CompletableFuture<>();
  private final Thread master = Daemons.unstarted("leader", this::lead);
  private final LeadHolds holds = new LeadHolds();
  private boolean starting = true;
  private volatile Optional<PendingMove> move = Optional.empty();

  Term(
      Registrar registrar,
      StandingCell.Reporter reporter,
      Optional<ElectionLease> lease,
      LeaderListener listener,
      AfterLostLead choice) {
    this.registrar = registrar;
    this.reporter = reporter;
    this.lease = lease;
    this.listener = listener;
    this.choice = choice;
    this.calls = TopPackage.access().behind(registrar).calls();
    this.release =
        OutOfMemory.retrying(
            () ->
                TopPackage.access()
                    .behind(registrar)
                    .close(() -> lease.ifPresent(ElectionLease::resign)));
  }

  Registrar registrar() {
    return registrar;
  }

  /** Whether the term has ended, even if its resources are not yet released. */
  boolean isOver() {
    return over.isDone();
  }

  /** Whether the storage has an election to choose a successor. */
  boolean canBeHandedOver() {
    return lease.isPresent();
  }

  /** Whether the caller is the listener's thread, which the term waits for. */
  boolean isCalledByMaster() {
    return Thread.currentThread() == master;
  }

  /** Ends the term; the first reason wins. Does not block. */
  void end(TermEnd why) {
    endFor(lease.isPresent() ? why : why.withoutElection());
  }

  /** Ends the term once the work that holds the lead has ended. Does not block. */
  void endWhenReleased(TermEnd why) {
    holds.thenEnd(() -> end(why));
  }

  Optional<Watch> hold() {
    return isOver() ? Optional.empty() : holds.take();
  }

  /** Runs a task and ends the term, unless it has ended already. */
  void endAfter(Runnable first, TermEnd why) {
    if (!isOver()) {
      first.run();
      end(why);
    }
  }

  /** Returns whether this was the first reason. */
  private boolean endFor(TermEnd why) {
    boolean first;
    try {
      reporter.accept(StandingEvent.Step.TERM_ENDING);
    } finally { // even if the heap is full
      first = over.complete(why);
    }
    return first;
  }

  /** Registers a move, of which only one may run at a time. */
  synchronized void begin(PendingMove next) throws UnavailableException {
    if (move.isPresent() && move.get().succeeded().getNow(true)) {
      throw new UnavailableException("another move is in progress");
    }
    move = Optional.of(next);
  }

  /** The latest move begun in this term. */
  Optional<PendingMove> move() {
    return move;
  }

  private void registrarEnded(Termination termination) {
    try {
      TermEnd why = TermEnd.of(termination);
      Optional<PendingMove> pending = move;
      if (pending.isPresent() && why.end(choice).hasMoved()) {
        pending.get().succeeded().thenAccept(active -> end(active ? why.followingMove() : why));
      } else {
        end(why);
      }
    } catch (Error e) {
      end(TermEnd.UNEXPLAINED);
      throw e;
    }
  }

  /** From now on, the term ends with its registrar or its lease. Does not block. */
  void startMonitoring() {
    registrar.terminated().thenAccept(this::registrarEnded);
    lease.ifPresent(
        held -> {
          held.onRegained(this::confirm);
          held.lost().thenRun(() -> end(TermEnd.LEASE_LOST));
        });
  }

  /** Leads until the term has ended and its resources are released. */
  TermEnd serve() {
    try {
      if (isOver()) { // stood down during recovery, so the listener is never started
        return over.join();
      }
      master.start();
      lease.ifPresent(held -> Daemons.start("leader-check", this::confirmWhileIdle));
      TermEnd why = over.join();
      interruptStart();
      TermEnd stuck =
          TermEnd.fault(
              "in the master",
              new IllegalStateException(
                  "it has not stopped leading within " + STOP_TIMEOUT_SECONDS + " seconds"));
      calls.enter(Place.LEADER_LISTENER, master, Duration.ZERO); // counts until the thread ends
      return stopped
          .completeOnTimeout(Optional.of(stuck), STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .join()
          .orElse(why);
    } finally {
      release.run();
    }
  }

  /** A lease survives a rollback of its storage, so an idle leader would serve lost records. */
  private void confirmWhileIdle() {
    CountDownLatch ended = new CountDownLatch(1);
    over.thenRun(ended::countDown);
    long version = registrar.registry().version();
    try {
      while (!Uninterruptibly.await(Deadline.after(IDLE_CHECK), ended::await)) {
        if (registrar.registry().version() == version) {
          confirm();
        }
        version = registrar.registry().version();
      }
    } catch (RuntimeException | Error e) {
      end(TermEnd.fault("as an idle leader was confirmed", e));
    }
  }

  /** Detects fencing after a lapse of the lease, without waiting for the next write. */
  private void confirm() {
    try {
      registrar.confirmLeadership(CONFIRM_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RegistrarException e) {
      LOG.debug("cannot confirm leadership; the next commit will detect any fencing", e);
    }
  }

  /** Runs both listener callbacks on the leader thread. */
  private void lead() {
    try {
      listener.startLeading(registrar);
    } catch (Throwable e) {
      try {
        if (TopPackage.access().behind(registrar).isFailing()) {
          // A work loop fails with its registrar, whose own end decides what comes next.
          LOG.debug("the master's work has failed with its registrar", e);
        } else if (endFor(TermEnd.fault("in the master, as it began to lead", e))) {
          listenerFailed("startLeading", e);
        } else {
          LOG.debug("the master was interrupted", e); // expected of a listener that blocks
        }
      } catch (OutOfMemoryError again) {
        end(TermEnd.UNEXPLAINED);
      }
    }
    endStart();
    TermEnd why = over.join();
    try {
      listener.stopLeading(why.end(choice));
      stopped.complete(Optional.empty());
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      try {
        listenerFailed("stopLeading", e);
      } finally {
        stopped.complete(Optional.of(TermEnd.fault("in the master, as it stopped leading", e)));
      }
    }
  }

  private void listenerFailed(String method, Throwable failure) {
    calls.threw(Place.LEADER_LISTENER, failure);
    LOG.error("the listener's {} has failed, which ends the elector", method, failure);
  }

  private synchronized void interruptStart() {
    if (starting) {
      master.interrupt();
    }
  }

  /** Prevents further interrupts. */
  private synchronized void endStart() {
    starting = false;
    Thread.interrupted();
  }
}
