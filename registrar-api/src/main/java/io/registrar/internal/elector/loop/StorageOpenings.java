package io.registrar.internal.elector.loop;

import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.candidacy.StepDownSignal;
import io.registrar.internal.elector.settings.ElectorSettings;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.elector.storage.StorageLocation;
import io.registrar.internal.elector.term.PendingMove;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Capability;
import io.registrar.spi.StorageException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens an elector's storage, and opens it again after a failure. Used by the elector's thread. */
final class StorageOpenings {
  private static final Logger LOG = LoggerFactory.getLogger(ElectorLoop.class);

  private final CurrentStorage storage;
  private final StandingCell standing;
  private final ForeignCalls calls;
  private final boolean neverLeads;
  private final StepDownSignal stepDownSignal;

  /** Opens the storage. After a move, that is the target. */
  private StorageSource source;

  /** True from the first {@link #discard} on. */
  private boolean reopens;

  /** What the last discarded storage has left for its next opening; empty before that. */
  private Map<String, Long> remembered = Map.of();

  StorageOpenings(
      StorageSource source,
      CurrentStorage storage,
      StandingCell standing,
      ForeignCalls calls,
      StepDownSignal stepDownSignal,
      ElectorSettings settings) {
    this.source = source;
    this.storage = storage;
    this.standing = standing;
    this.calls = calls;
    this.neverLeads = settings.neverLeads();
    this.stepDownSignal = stepDownSignal;
  }

  /** The open storage, which is opened if need be. */
  OpenStorage open() throws StorageException, UnfitRegistryException, InterruptedException {
    Optional<OpenStorage> open = storage.open();
    if (open.isPresent()) {
      return open.get();
    }
    RegistrarOptions now = storage.placement().options();
    OpenStorage opened;
    try (var call = calls.enter(CallSite.STORAGE, now.fetchTimeout())) {
      if (isFirst()) { // there is no copy yet, so this only adds to the reason
        StorageLocation.of(source)
            .flatMap(StorageLocation::doubt)
            .ifPresent(doubt -> standing.report(new StandingEvent.CopyRefused(doubt)));
      }
      opened =
          stepDownSignal.interruptibly(
              () -> OpenStorage.open(source, now, storage.workDirectory, remembered));
    } catch (StorageException | UnfitRegistryException e) {
      if (isFirst()) { // the volume may still arrive before anything is written
        storage.workDirectory.forget();
      }
      throw e;
    }
    if (neverLeads && opened.election().isEmpty()) {
      opened.close();
      throw new IllegalArgumentException(
          "it has no election, so no other master could lead it; leave out neverLead(), registrar.never-lead or --never_lead");
    }
    if (standing.get().has(Trouble.Kind.LAST_ATTEMPT_FAILED)) {
      LOG.info("the storage is open");
    }
    storage.use(source, opened).ifPresent(OpenStorage::close);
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
    Optional<OpenStorage> last = storage.open();
    storage.discard();
    remembered = last.map(OpenStorage::forReopening).orElse(remembered);
    reopens = true;
  }

  boolean isFirst() {
    return !reopens;
  }

  void follow(PendingMove move) {
    source = move.switchOver(storage);
  }
}
