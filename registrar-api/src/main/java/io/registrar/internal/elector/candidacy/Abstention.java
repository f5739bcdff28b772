package io.registrar.internal.elector.candidacy;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.elector.settings.ElectorSettings;
import io.registrar.internal.elector.storage.Candidates;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.spi.Election;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls for the leader while this master stays out of the election (reasons 1 and 2 of {@link
 * Candidacy}), to notice if there is none or the storage must be reopened. Used by the elector's
 * thread.
 */
final class Abstention {
  private static final Logger LOG = LoggerFactory.getLogger(Abstention.class);
  private static final Duration ASKS_EVERY = Duration.ofSeconds(1);

  /** Longer than a failover with the default lease. */
  private static final Duration WARNS_AFTER = Duration.ofSeconds(30);

  private static final String NO_LEADER =
      "it has seen no leader for over "
          + WARNS_AFTER.toSeconds()
          + " s; start or mend an instance that can lead";

  private static final String NEW_DISK =
      "; if that instance has a new disk, only a leader can admit it, so restart this one without"
          + " neverLead(), registrar.never-lead or --never_lead until that one is in order";

  private final CurrentStorage storage;
  private final Candidates candidates;
  private final boolean neverLeads;
  private final StepDownSignal stepDownSignal;
  private final DeduplicatedWarning outage = new DeduplicatedWarning(LOG);
  private final DeduplicatedWarning vacancy = new DeduplicatedWarning(LOG);

  /**
   * When to warn that nobody leads. Empty while the polls find a leader, and always if this master
   * may lead. Only the elector's thread writes it.
   */
  private volatile Optional<Deadline> vacant = Optional.empty();

  Abstention(
      CurrentStorage storage,
      Candidates candidates,
      StepDownSignal stepDownSignal,
      ElectorSettings settings) {
    this.storage = storage;
    this.candidates = candidates;
    this.neverLeads = settings.neverLeads();
    this.stepDownSignal = stepDownSignal;
  }

  /** Returns a warning if there has been no leader for too long. Thread-safe. */
  Optional<String> warning() {
    return vacant
        .filter(Deadline::hasPassed)
        .map(any -> "this master never leads, and " + explanation());
  }

  private String explanation() {
    return storage.members().isPresent() ? NO_LEADER + NEW_DISK : NO_LEADER;
  }

  /**
   * Asks once, and pauses.
   *
   * @throws StorageException as a campaign would, except for an outage
   */
  void sitOut() throws StorageException, InterruptedException {
    Optional<Election> election = storage.election();
    if (election.isPresent() && stepDownSignal.interruptibly(() -> isLed(election.get()))) {
      vacant = Optional.empty();
      vacancy.ended("a master leads again");
    } else if (vacant.isEmpty() && neverLeads) {
      vacant = Optional.of(Deadline.after(WARNS_AFTER));
    }
    warning().ifPresent(any -> vacancy.warn("this master never leads", explanation()));
    stepDownSignal.pause(ASKS_EVERY.toMillis());
  }

  private boolean isLed(Election election) throws StorageException {
    election.failIfReopeningIsDue();
    try {
      boolean led = candidates.leaderOf(election).isPresent();
      outage.ended("the election can be reached again");
      return led;
    } catch (UnavailableException e) {
      if (!stepDownSignal.isSet()) { // otherwise the step-down interrupt caused this
        outage.warn("the election cannot be reached; trying again", String.valueOf(e.getMessage()));
      }
    } catch (RuntimeException e) {
      outage.warn("the election has failed unexpectedly", e);
    }
    return false;
  }
}
