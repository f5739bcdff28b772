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
 * Stands for election until this master is elected, or told to stand down. An election that cannot
 * be reached ends nothing: a standby waits for its storage to come back.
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
  private static final long LOOKS_AGAIN_MILLIS = 100;

  private final StandbyState standby;
  private final StepDownSignal stepDownSignal;
  private final PauseDetector pauseDetector;
  private final Duration mostPatience;
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);

  Candidacy(
      StandbyState standby,
      StepDownSignal stepDownSignal,
      PauseDetector pauseDetector,
      Duration mostPatience) {
    this.standby = standby;
    this.stepDownSignal = stepDownSignal;
    this.pauseDetector = pauseDetector;
    this.mostPatience = mostPatience;
  }

  /** After a handover, gives other masters time to take over. */
  void yieldToOthers() throws InterruptedException {
    long began = System.nanoTime();
    while (!anotherLeads() && System.nanoTime() - began < YIELDS_NANOS) {
      stepDownSignal.pause(LOOKS_AGAIN_MILLIS);
    }
  }

  /**
   * On an overloaded machine, waits until there has been no leader for a while. Otherwise masters
   * would keep deposing each other after short pauses.
   *
   * @return whether the machine is as busy as that
   */
  private boolean takeTime() throws InterruptedException {
    double share = ThreadLocalRandom.current().nextDouble(0.5, 1);
    long quietSince = System.nanoTime();
    boolean busy = false;
    while (true) {
      long patience = pauseDetector.patience(mostPatience, System.nanoTime()).toNanos();
      if (patience < BUSY_NANOS || System.nanoTime() - quietSince > share * patience) {
        return busy;
      }
      busy = true;
      if (anotherLeads()) {
        quietSince = System.nanoTime();
      }
      stepDownSignal.pause(LOOKS_AGAIN_MILLIS);
    }
  }

  private boolean anotherLeads() {
    try {
      return standby.leader().isPresent();
    } catch (UnavailableException e) {
      LOG.debug("whether another leads cannot be found out", e);
      return false;
    }
  }

  /**
   * The lease, once it is won.
   *
   * @throws InterruptedException if this was told to stand down
   * @throws StorageException if the election is refused, or its storage must be opened anew
   * @throws RecoveryException if the registry has moved to another place meanwhile
   */
  Leadership campaign(OpenStorage storage, Election election)
      throws StorageException, RecoveryException, InterruptedException {
    if (!stepDownSignal.cutShort(() -> storage.awaitCopy(COPY_WITHIN))) {
      LOG.info("this master stands for election without a copy of the records");
    }
    while (true) {
      storage.requireStillHere();
      try {
        Duration round = takeTime() ? SHORT_ROUND : ROUND;
        Optional<Leadership> won =
            stepDownSignal.cutShort(() -> election.campaign(standby.self(), round));
        warning.isOver();
        if (won.isPresent()) {
          LOG.info("{} was elected", name());
          return won.get();
        }
      } catch (UnavailableException e) {
        if (!stepDownSignal.isSaid()) { // or else it was interrupted by that
          warning.say(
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
      return stepDownSignal.cutShort(() -> election.campaign(standby.self(), ROUND));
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
