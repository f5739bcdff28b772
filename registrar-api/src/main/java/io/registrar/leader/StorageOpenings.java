package io.registrar.leader;

import io.registrar.RegistrarOptions;
import io.registrar.internal.StorageLocation;
import io.registrar.internal.calls.Place;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.internal.standing.Trouble;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.spi.Capability;
import io.registrar.spi.StorageException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens an elector's storage, and opens it again after a failure. Used by the elector's thread. */
final class StorageOpenings {
  private static final Logger LOG = LoggerFactory.getLogger(ElectorLoop.class);

  private final ElectorState state;
  private final StepDownSignal stepDownSignal;

  /** Opens the storage. After a move, that is the target. */
  private StorageSource source;

  /** True from the first {@link #discard} on. */
  private boolean reopens;

  /** What the last discarded storage has left for its next opening; empty before that. */
  private Map<String, Long> remembered = Map.of();

  StorageOpenings(StorageSource source, ElectorState state, StepDownSignal stepDownSignal) {
    this.source = source;
    this.state = state;
    this.stepDownSignal = stepDownSignal;
  }

  /** The open storage, which is opened if need be. */
  OpenStorage open() throws StorageException, UnfitRegistryException, InterruptedException {
    Optional<OpenStorage> open = state.storage();
    if (open.isPresent()) {
      return open.get();
    }
    RegistrarOptions now = state.placement().options();
    OpenStorage opened;
    try (var call = state.calls.enter(Place.STORAGE, now.fetchTimeout())) {
      if (isFirst()) { // there is no copy yet, so this only adds to the reason
        StorageLocation.of(source)
            .flatMap(StorageLocation::doubt)
            .ifPresent(doubt -> state.standingCell.report(new StandingEvent.CopyRefused(doubt)));
      }
      opened =
          stepDownSignal.interruptibly(
              () -> OpenStorage.open(source, now, state.workDirectory, remembered));
    } catch (StorageException | UnfitRegistryException e) {
      if (isFirst()) { // the volume may still arrive before anything is written
        state.workDirectory.forget();
      }
      throw e;
    }
    if (state.neverLeads() && opened.election().isEmpty()) {
      opened.close();
      throw new IllegalArgumentException(
          "it has no election, so no other master could lead it; leave out neverLead(), registrar.never-lead or --never_lead");
    }
    if (state.standing().has(Trouble.Kind.LAST_ATTEMPT_FAILED)) {
      LOG.info("the storage is open");
    }
    state.use(source, opened).ifPresent(OpenStorage::close);
    if (opened.election().isEmpty()
        && opened.storage().capabilities().contains(Capability.SHARED)) {
      LOG.warn(
          "this storage can be shared, but has no election: this master leads at once, and fences"
              + " any other that leads; run only one master on it");
    }
    return opened;
  }

  /** Closes the storage, so that the next {@link #open} opens it again. */
  void discard() {
    Optional<OpenStorage> last = state.storage();
    state.closeStorage();
    remembered = last.map(OpenStorage::forReopening).orElse(remembered);
    reopens = true;
  }

  boolean isFirst() {
    return !reopens;
  }

  void follow(PendingMove move) {
    source = move.switchOver(state);
  }
}
