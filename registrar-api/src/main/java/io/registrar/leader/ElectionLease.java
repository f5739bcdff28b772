package io.registrar.leader;

import io.registrar.internal.Daemons;
import io.registrar.internal.OutOfMemory;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An elected master's lease. If it expires on a busy machine, the master keeps leading while it
 * tries to regain it, for a grace period that grows with the measured pauses. This is safe because
 * a new leader fences the old one.
 */
final class ElectionLease {
  private static final Logger LOG = LoggerFactory.getLogger(ElectionLease.class);
  private static final Duration WATCH = Duration.ofHours(1);

  private final Campaign campaign;
  private final Duration maxGracePeriod;
  private final PauseDetector pauseDetector;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  private final Runnable release = OutOfMemory.retrying(() -> held().resign());
  private volatile Runnable onRegained = () -> {};
  private Leadership held;
  private boolean released;

  /** Stands for election again. */
  @FunctionalInterface
  interface Campaign {
    Optional<Leadership> win(Duration within) throws StorageException;
  }

  ElectionLease(
      Leadership won, Campaign campaign, Duration maxGracePeriod, PauseDetector pauseDetector) {
    this.held = won;
    this.campaign = campaign;
    this.maxGracePeriod = maxGracePeriod;
    this.pauseDetector = pauseDetector;
  }

  /** Starts the thread that monitors the lease. */
  void watch() {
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

  /** Sets the task to run whenever the lease is regained: another master may have led meanwhile. */
  void onRegained(Runnable task) {
    onRegained = task;
  }

  private void keep() {
    try {
      do {
        onRegained.run();
        Leadership now = held();
        while (!now.awaitEnd(WATCH)) {
          LOG.debug("the lease is still held");
        }
      } while (reacquire());
    } catch (InterruptedException e) {
      LOG.debug("stopped monitoring the lease", e);
    } finally {
      lost.complete(null);
    }
  }

  /** Returns false if the lease is lost or was released. */
  private boolean reacquire() {
    Duration gracePeriod = pauseDetector.gracePeriod(maxGracePeriod, System.nanoTime());
    if (gracePeriod.isZero() || isReleased()) {
      return false;
    }
    try {
      Optional<Leadership> won = campaign.win(gracePeriod);
      LOG.info(
          "the lease expired on this busy machine, and was {} within {} ms",
          won.isPresent() ? "regained" : "not regained",
          gracePeriod.toMillis());
      return won.isPresent() && keep(won.get());
    } catch (StorageException e) {
      LOG.debug("cannot regain the lease", e);
      return false;
    }
  }

  private synchronized Leadership held() {
    return held;
  }

  private synchronized boolean isReleased() {
    return released;
  }

  private boolean keep(Leadership won) {
    synchronized (this) {
      if (!released) {
        held = won;
        return true;
      }
    }
    won.resign();
    return false;
  }

  /** Releases the lease, so that another master can lead immediately. Idempotent. */
  void resign() {
    synchronized (this) {
      if (released) {
        return;
      }
      released = true;
    }
    release.run();
  }
}
