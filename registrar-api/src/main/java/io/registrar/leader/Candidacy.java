package io.registrar.leader;

import io.registrar.RecoveryException;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Campaigns until this master is elected or stands down. An unreachable election is not fatal: a
 * standby waits for its storage to recover.
 */
final class Candidacy {
  private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);
  private static final Duration ROUND = Duration.ofSeconds(5);
  private static final Duration SHORT_ROUND = Duration.ofSeconds(1);
  private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_MILLIS = 500;

  /** How long to wait for a warm copy before campaigning without one. */
  private static final Duration COPY_WITHIN = Duration.ofSeconds(10);

  private static final long YIELDS_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long POLL_MILLIS = 100;

  private final StandbyState standby;
  private final StepDownSignal stepDownSignal;
  private final PauseDetector pauseDetector;
  private final Duration maxGracePeriod;
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);

  Candidacy(
      StandbyState standby,
      StepDownSignal stepDownSignal,
      PauseDetector pauseDetector,
      Duration maxGracePeriod) {
    this.standby = standby;
    this.stepDownSignal = stepDownSignal;
    this.pauseDetector = pauseDetector;
    this.maxGracePeriod = maxGracePeriod;
  }

  /** After a handover, gives other masters time to take over. */
  void yieldToOthers() throws InterruptedException {
    long began = System.nanoTime();
    while (!anotherLeads() && System.nanoTime() - began < YIELDS_NANOS) {
      stepDownSignal.pause(POLL_MILLIS);
    }
  }

  /**
   * On an overloaded machine, waits until there has been no leader for a while. Otherwise masters
   * would keep deposing each other after short pauses.
   *
   * @return whether the machine is overloaded
   */
  private boolean waitIfOverloaded() throws InterruptedException {
    double share = ThreadLocalRandom.current().nextDouble(0.5, 1);
    long quietSince = System.nanoTime();
    boolean busy = false;
    while (true) {
      long patience = pauseDetector.patience(maxGracePeriod, System.nanoTime()).toNanos();
      if (patience < BUSY_NANOS || System.nanoTime() - quietSince > share * patience) {
        return busy;
      }
      busy = true;
      if (anotherLeads()) {
        quietSince = System.nanoTime();
      }
      stepDownSignal.pause(POLL_MILLIS);
    }
  }

  private boolean anotherLeads() {
    try {
      return standby.leader().isPresent();
    } catch (UnavailableException e) {
      LOG.debug("cannot determine whether another master leads", e);
      return false;
    }
  }

  /**
   * Blocks until the lease is won.
   *
   * @throws InterruptedException if the elector stands down
   * @throws StorageException if the election is refused, or its storage must be reopened
   * @throws RecoveryException if the registry has moved to another storage meanwhile
   */
  Leadership campaign(OpenStorage storage, Election election)
      throws StorageException, RecoveryException, InterruptedException {
    if (!stepDownSignal.interruptibly(() -> storage.awaitCopy(COPY_WITHIN))) {
      LOG.info("this master stands for election without a copy of the records");
    }
    while (true) {
      storage.requireStillHere();
      try {
        Duration round = waitIfOverloaded() ? SHORT_ROUND : ROUND;
        Optional<Leadership> won =
            stepDownSignal.interruptibly(() -> election.campaign(standby.self(), round));
        warning.reset();
        if (won.isPresent()) {
          LOG.info("{} was elected", name());
          return won.get();
        }
      } catch (UnavailableException e) {
        if (!stepDownSignal.isSet()) { // otherwise the step-down interrupt caused this
          warning.warn(
              "the election cannot be reached; trying again", String.valueOf(e.getMessage()));
        }
        stepDownSignal.pause(PAUSE_MILLIS);
      }
    }
  }

  /** Campaigns for one round at once. After a move there is no leader or copy to wait for. */
  Optional<Leadership> campaignNow(Election election)
      throws StorageException, InterruptedException {
    try {
      return stepDownSignal.interruptibly(() -> election.campaign(standby.self(), ROUND));
    } catch (UnavailableException e) {
      LOG.warn("the election on the move's target is unreachable: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Why the election cannot be reached; empty if it can. */
  String trouble() {
    return warning.latest();
  }

  /** This master's address, or its id if it has none. */
  String name() {
    String address = standby.self().address();
    return address.isEmpty() ? standby.self().id() : address;
  }
}
