package io.registrar.leader;

import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lease of a master that was elected. If it runs out on a busy machine, the master leads on
 * while it tries to win it again, for a while that grows with the delays that it has measured:
 * nobody else is elected as long as the others hear of it, and whoever is fences it. So a moment
 * without a processor does not cost a term, nor a recovery that is under way.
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

  /** Watches over it from now on, on a thread of its own. */
  void watch() {
    Thread thread = new Thread(this::keep, "leader-lease");
    thread.setDaemon(true);
    thread.start();
  }

  /** Completes when it is lost for good, or was given back. */
  CompletableFuture<Void> lost() {
    return lost;
  }

  /** What is to be done each time that it was won again: another may have led meanwhile. */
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
