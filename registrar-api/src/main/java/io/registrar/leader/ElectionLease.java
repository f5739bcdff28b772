package io.registrar.leader;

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
  private final Duration mostPatience;
  private final PauseDetector pauseDetector;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  private volatile Runnable atReturn = () -> {};
  private Leadership held;
  private boolean givenBack;

  /** Stands for election again. */
  @FunctionalInterface
  interface Campaign {
    Optional<Leadership> win(Duration within) throws StorageException;
  }

  ElectionLease(
      Leadership won, Campaign campaign, Duration mostPatience, PauseDetector pauseDetector) {
    this.held = won;
    this.campaign = campaign;
    this.mostPatience = mostPatience;
    this.pauseDetector = pauseDetector;
  }

  /** Starts the thread that monitors the lease. */
  void watch() {
    Thread thread = new Thread(this::keep, "leader-lease");
    thread.setDaemon(true);
    thread.start();
  }

  /** Completes when it is lost for good, or was given back. */
  CompletableFuture<Void> lost() {
    return lost;
  }

  /** Sets the task to run whenever the lease is regained: another master may have led meanwhile. */
  void atReturn(Runnable task) {
    atReturn = task;
  }

  private void keep() {
    try {
      do {
        atReturn.run();
        Leadership now = held();
        while (!now.awaitEnd(WATCH)) {
          LOG.debug("the lease goes on");
        }
      } while (reacquire());
    } catch (InterruptedException e) {
      LOG.debug("the lease is watched no more", e);
    } finally {
      lost.complete(null);
    }
  }

  /** False if it is lost, or was given back. */
  private boolean reacquire() {
    Duration patience = pauseDetector.patience(mostPatience, System.nanoTime());
    if (patience.isZero() || isGivenBack()) {
      return false;
    }
    try {
      Optional<Leadership> won = campaign.win(patience);
      LOG.info(
          "the lease has run out on this busy machine, and was {} within {} ms",
          won.isPresent() ? "won again" : "not won again",
          patience.toMillis());
      return won.isPresent() && keep(won.get());
    } catch (StorageException e) {
      LOG.debug("the lease cannot be won again", e);
      return false;
    }
  }

  private synchronized Leadership held() {
    return held;
  }

  private synchronized boolean isGivenBack() {
    return givenBack;
  }

  private boolean keep(Leadership won) {
    synchronized (this) {
      if (!givenBack) {
        held = won;
        return true;
      }
    }
    won.resign();
    return false;
  }

  /** Gives it back, so that another leads at once. */
  void resign() {
    synchronized (this) {
      givenBack = true;
    }
    held().resign();
  }
}
