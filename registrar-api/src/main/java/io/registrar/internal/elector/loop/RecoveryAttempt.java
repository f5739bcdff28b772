package io.registrar.internal.elector.loop;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.elector.candidacy.PendingRepair;
import io.registrar.internal.elector.follow.FeedFollower;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.elector.term.EndReason;
import io.registrar.internal.registrar.commit.Ending;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.recovery.KnownRecords;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.UnwritableWitnessException;
import io.registrar.record.Records;
import java.nio.file.AccessDeniedException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a won election into a registrar. */
final class RecoveryAttempt {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryAttempt.class);

  private RecoveryAttempt() {}

  /**
   * Performs any pending repair, and recovers the registry.
   *
   * @param moved the records, if this master has just moved them here
   */
  static LeadingRegistrar run(
      CurrentStorage storage,
      PendingRepair repair,
      OpenStorage open,
      Optional<Records> moved,
      Consumer<StandingEvent> reports)
      throws UnfitRegistryException {
    RegistrarSetup setup = storage.forNewTerm();
    repair.perform(
        () -> {
          try {
            return LeadingRegistrar.takeOver(open.storage(), setup.forRepair(), KnownRecords.NONE);
          } catch (UnfitRegistryException e) {
            throw e.forEmbedder();
          }
        });
    long begun = System.nanoTime();
    try (FeedFollower warm = storage.copy.takeOver().orElse(null)) {
      reports.accept(StandingEvent.Step.TAKEOVER_BEGUN);
      if (warm == null && moved.isEmpty() && open.election().isPresent()) {
        Reports.add(
            () -> LOG.info("the takeover reads all records: this storage cannot be followed"));
      }
      LeadingRegistrar registrar =
          LeadingRegistrar.takeOver(open.storage(), setup, warm != null ? warm : version -> moved);
      int records = registrar.registry().size();
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
      Reports.add(() -> LOG.info("recovered {} records in {} ms", records, millis));
      return registrar;
    } catch (UnfitRegistryException e) {
      storage.copy.refused(e);
      throw e;
    }
  }

  /** Decides how an attempt ends when the registry is unfit or the witness cannot be written. */
  static EndReason refused(UnfitRegistryException why, Standing now, CurrentStorage storage) {
    if (now.rules().awaitsRepair()
        && now.unreadable().isPresent()
        && why.unreadable().isPresent()) {
      return EndReason.refused(Ending.TAKEOVER_AWAITS_REPAIR, why);
    }
    if (why.isOutdated() && storage.election().isPresent()) { // the log needs its vote
      return EndReason.refused(Ending.TAKEOVER_AWAITS_REPAIR, why);
    }
    // A master that has others beside it is of use as a standby until its rights are corrected.
    boolean mayPass =
        storage.election().isPresent() || Causes.find(why, AccessDeniedException.class).isEmpty();
    if (why.getCause() instanceof UnwritableWitnessException && now.witnessWorked() && mayPass) {
      return EndReason.refused(Ending.TAKEOVER_MUST_WAIT, why);
    }
    return EndReason.notRecovered(why);
  }
}
