package io.registrar.internal.elector.term;

import io.registrar.RegistrarException;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.registrar.calls.CallWatcher;
import io.registrar.internal.registrar.commit.Ending;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderListener;
import io.registrar.spi.DurationText;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One term of leadership, and what ends it. {@link TermShutdown} has the steps of the end. */
public final class Term {
  private static final Logger LOG = LoggerFactory.getLogger(Term.class);
  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_CHECK = Duration.ofSeconds(5);
  private static final Duration FOR_A_REASON = Duration.ofMillis(100);

  final TermShutdown ending;
  private final LeadingRegistrar registrar;
  private final Optional<LeaseKeeper> lease;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Supplier<AfterLostLead> choice;
  private volatile Optional<PendingMove> move = Optional.empty();

  public Term(
      LeadingRegistrar registrar,
      StandingCell.Reporter reporter,
      Optional<LeaseKeeper> lease,
      Supplier<AfterLostLead> choice) {
    this.registrar = registrar;
    this.lease = lease;
    this.choice = choice;
    this.ending = new TermShutdown(registrar, reporter, lease);
    ending.over.thenRun(ended::countDown);
  }

  public LeadingRegistrar registrar() {
    return registrar;
  }

  /** Whether the term has ended, even if its resources are not yet released. */
  public boolean isOver() {
    return ending.over.isDone();
  }

  /** Waits uninterruptibly, and returns whether the term has ended. */
  boolean awaitEnd(Duration timeout) {
    return Uninterruptibly.await(Deadline.after(timeout), ended::await);
  }

  public Optional<Watch> hold() {
    return ending.hold();
  }

  /** Whether the lease holds by the clock; true without an election. Does not block. */
  boolean holdsLease() {
    return lease.map(LeaseKeeper::holds).orElse(true);
  }

  /** Whether the storage has an election to choose a successor. */
  boolean canBeHandedOver() {
    return lease.isPresent();
  }

  /** Whether the caller is a listener's thread, which the term waits for. */
  boolean isCalledByListener() {
    return ListenerThread.currentTerm().equals(Optional.of(this));
  }

  /** Ends the term; the first reason wins. Does not block. */
  void end(EndReason why) {
    ending.begin(lease.isPresent() ? why : why.withoutElection());
  }

  /** Ends the term once the work that holds the lead has ended. Does not block. */
  void endWhenReleased(EndReason why) {
    ending.awaitHolds().thenRun(() -> end(why));
  }

  /** Ends the term if a call exceeds the operation limit. The registrar handles its own writer. */
  void endIfBeyondLimit() {
    Optional<Duration> limit = registrar.options().operationLimit();
    if (limit.isPresent() && !isOver()) {
      String beyond =
          " within the operation limit of "
              + DurationText.format(limit.get())
              + "; the log shows where it is stuck";
      registrar
          .calls()
          .watcher
          .beyondLimit()
          .ifPresent(
              call -> end(EndReason.of(Ending.AT_OPERATION_LIMIT, call.describe() + beyond)));
    }
  }

  /** Runs a task and ends the term, unless it has ended already. */
  void endAfter(Runnable first, EndReason why) {
    if (!isOver()) {
      first.run();
      end(why);
    }
  }

  /** Registers a move, of which only one may run at a time. */
  synchronized void begin(PendingMove next) throws UnavailableException {
    if (move.isPresent() && move.get().succeeded().getNow(true)) {
      throw new UnavailableException("another move is in progress");
    }
    move = Optional.of(next);
  }

  /** The latest move begun in this term. */
  public Optional<PendingMove> move() {
    return move;
  }

  private void registrarEnded() {
    try {
      EndReason why = EndReason.of(registrar.commits.status.end());
      Optional<PendingMove> pending = move;
      if (pending.isPresent() && why.ending() == Ending.MOVED) {
        pending
            .get()
            .succeeded()
            .thenAccept(active -> end(active ? why.as(Ending.MOVED_AND_FOLLOWS) : why));
      } else {
        end(why);
        if (why.ending().isOfStorage()) {
          ending.markLost();
        }
      }
    } catch (Error e) {
      end(EndReason.UNEXPLAINED);
      throw e;
    }
  }

  /** From now on, the term ends with its registrar or its lease. Does not block. */
  public void startMonitoring() {
    registrar.terminated().thenRun(this::registrarEnded);
    CallWatcher timer = registrar.calls().watcher;
    lease.ifPresent(
        held -> {
          held.onRegained(this::confirm);
          held.lost().thenRun(ending::stopServing);
          held.lost().thenRun(() -> markUnlessReleased(held));
          held.lost()
              .thenRun(
                  () -> timer.completeAfter(FOR_A_REASON, held.explained(), EndReason.LEASE_LOST));
          held.explained().thenAccept(this::end);
        });
  }

  private void markUnlessReleased(LeaseKeeper lost) {
    if (!lost.isReleased()) {
      ending.markLost();
    }
  }

  /** Leads until the term has ended and its resources are released. */
  public EndReason serve(LeaderListener listener, LateRuns lateRuns) {
    if (lease.isPresent()) {
      confirmWhileIdleIf(() -> true);
    }
    return ending.finish(new TermListeners(listener, this, choice, lateRuns));
  }

  /**
   * Periodically confirms an idle leader with the storage. A lease survives a rollback, so the
   * leader would otherwise keep serving lost records. Does not block.
   *
   * @param needed is asked before each confirmation, and may block
   */
  public void confirmWhileIdleIf(BooleanSupplier needed) {
    if (!isOver()) {
      Daemons.start("leader-check", SurvivingTask.loop(() -> confirmWhileIdle(needed)));
    }
  }

  private void confirmWhileIdle(BooleanSupplier needed) {
    long version = registrar.registry().version();
    try {
      while (!awaitEnd(IDLE_CHECK)) {
        if (registrar.registry().version() == version && needed.getAsBoolean()) {
          confirm();
        }
        version = registrar.registry().version();
      }
    } catch (RuntimeException | Error e) {
      end(EndReason.fault("as an idle leader was confirmed", e));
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
}
