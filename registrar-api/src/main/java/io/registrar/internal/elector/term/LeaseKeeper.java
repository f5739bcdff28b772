package io.registrar.internal.elector.term;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An elected master's lease. If it expires on a busy machine, the master keeps leading while it
 * tries to regain it, for a time that grows with the measured pauses. This is safe because a new
 * leader fences the old one. The attempt has a thread of its own, so that a storage that hangs
 * cannot prolong that time.
 */
public final class LeaseKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);
  private static final Duration LONGEST_WAIT = Duration.ofHours(1);

  /** A campaign's last call to the storage may end a little after its timeout. */
  private static final Duration LATE_ANSWER = Duration.ofMillis(250);

  private final Campaign campaign;
  private final Duration patience;
  private final PauseDetector pauseDetector;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  private final CompletableFuture<EndReason> explained = new CompletableFuture<>();
  private final Runnable release = OutOfMemory.retrying(() -> held().resign());
  private volatile Runnable onRegained = () -> {};

  /** The leadership that was last won or regained, which may have ended. */
  @GuardedBy("this")
  private Leadership held;

  /** True once {@link #resign} is called; a lease regained later is not kept. */
  @GuardedBy("this")
  private boolean released;

  /** Stands for election again. */
  @FunctionalInterface
  public interface Campaign {
    Optional<Leadership> win(Duration within) throws StorageException;
  }

  public LeaseKeeper(
      Leadership won, Campaign campaign, Duration patience, PauseDetector pauseDetector) {
    this.held = won;
    this.campaign = campaign;
    this.patience = patience;
    this.pauseDetector = pauseDetector;
  }

  /** Starts the thread that monitors the lease. */
  public void startMonitoring() {
    try {
      Daemons.start("leader-lease", this::keep);
    } catch (Error e) { // the storage would go on renewing a lease that nobody uses
      resign();
      throw e;
    }
  }

  /** Completes when the lease is permanently lost or released. */
  CompletableFuture<Void> lost() {
    return lost;
  }

  /** Whether the lease surely holds now. It does not while it is being regained. Does not block. */
  boolean holds() {
    try {
      return !held().awaitEnd(Duration.ZERO);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (RuntimeException e) {
      LOG.debug("cannot ask the lease; the warnings say that the election has thrown", e);
      return false;
    }
  }

  /** Completes after {@link #lost}, with the reason, unless the storage hangs over that. */
  CompletableFuture<EndReason> explained() {
    return explained;
  }

  private void explain(@Nullable Throwable fault) {
    try {
      if (fault != null) {
        explained.complete(
            EndReason.leaseLost("it cannot be watched: " + OutOfMemory.describe(fault)));
      } else if (!isReleased()) {
        held()
            .whyLost()
            .filter(why -> !why.isBlank())
            .map(EndReason::leaseLost)
            .ifPresent(explained::complete);
      }
      explained.complete(EndReason.LEASE_LOST);
    } catch (Throwable e) { // the term must end all the same, and before any logging
      explained.complete(EndReason.LEASE_LOST);
      LOG.warn("the storage has failed to say why the lease was lost", e);
    }
  }

  /** Sets the task to run whenever the lease is regained: another master may have led meanwhile. */
  void onRegained(Runnable task) {
    onRegained = task;
  }

  /** Waits until the lease is lost. It logs nothing, because logging may block on a hung disk. */
  private void keep() {
    Throwable fault = null;
    try {
      boolean holds = true;
      while (holds) {
        holds = !held().awaitEnd(LONGEST_WAIT) || reacquire();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Error e) { // nobody would notice the end of the lease, so the term ends now
      fault = e;
      throw e;
    } finally {
      try {
        lost.complete(null);
      } finally { // even if the heap is full
        explain(fault);
      }
    }
  }

  /** Returns false if the lease is lost or was released. */
  private boolean reacquire() throws InterruptedException {
    Duration timeToRegain = pauseDetector.timeToRegain(patience, System.nanoTime());
    if (timeToRegain.isZero() || isReleased()) {
      return false;
    }
    Deadline limit = Deadline.after(timeToRegain.plus(LATE_ANSWER)).atMost(patience);
    CompletableFuture<Boolean> regained = new CompletableFuture<>();
    CountDownLatch decided = new CountDownLatch(1);
    regained.thenRun(decided::countDown);
    Daemons.start("leader-regain", () -> regain(timeToRegain, regained));
    try {
      decided.await(limit.leftNanos(), TimeUnit.NANOSECONDS);
    } finally {
      regained.complete(false);
    }
    return regained.join();
  }

  private void regain(Duration timeToRegain, CompletableFuture<Boolean> regained) {
    try {
      try {
        campaign.win(timeToRegain).ifPresent(won -> keep(won, regained));
      } finally {
        regained.complete(false);
      }
    } catch (StorageException e) {
      LOG.debug("cannot regain the lease", e);
      return;
    }
    LOG.info(
        "the lease expired on this busy machine, and was {} within {} ms",
        regained.join() ? "regained" : "not regained",
        timeToRegain.toMillis());
    if (regained.join()) {
      onRegained.run();
    }
  }

  private synchronized Leadership held() {
    return held;
  }

  synchronized boolean isReleased() {
    return released;
  }

  /** Keeps the regained lease, or resigns it if the time to regain it or the term has ended. */
  private void keep(Leadership won, CompletableFuture<Boolean> regained) {
    synchronized (this) {
      if (!released && regained.complete(true)) {
        held = won;
        return;
      }
    }
    regained.complete(false);
    won.resign();
  }

  /** Releases the lease, so that another master can lead immediately. Idempotent. */
  public void resign() {
    synchronized (this) {
      if (released) {
        return;
      }
      released = true;
    }
    release.run();
  }
}
