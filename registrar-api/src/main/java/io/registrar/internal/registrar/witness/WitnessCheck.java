package io.registrar.internal.registrar.witness;

import io.registrar.RegistryOrigin;
import io.registrar.RegistryState;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.calls.HangGuard;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.spi.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a storage's header with what the witness recorded before that was read, and records what
 * a master that does not lead has seen there.
 */
public final class WitnessCheck {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessCheck.class);

  private final WitnessFile witness;
  private final Storage storage;
  private final ForeignCalls calls;
  private final Optional<LastSeen> last;

  private WitnessCheck(
      WitnessFile witness, Storage storage, Optional<LastSeen> last, ForeignCalls calls) {
    this.calls = calls;
    this.witness = witness;
    this.storage = storage;
    this.last = last;
  }

  public static WitnessCheck of(WitnessFile witness, Storage storage, ForeignCalls calls)
      throws UnfitRegistryException {
    Optional<LastSeen> last = witness.lastInAnyBackend();
    last.filter(witness::isSameBackend).ifPresent(seen -> storage.recall(seen.remembered()));
    return new WitnessCheck(witness, storage, last, calls);
  }

  /** Only a machine that knows no registry may found one. */
  public void requireNothingSeen() throws UnfitRegistryException {
    if (last.isEmpty()) {
      OtherWitnesses.requireNoneBeside(witness.witness());
      return;
    }
    LastSeen seen = last.get();
    if (!witness.isSameBackend(seen)) {
      throw witness.backendMismatch(seen);
    }
    throw new UnfitRegistryException(
        "the registry storage is empty, but this machine has seen registry "
            + seen.registry()
            + " in it at version "
            + seen.version()
            + " (see "
            + witness.file()
            + "); check the storage's settings"
            + " and registry name"
            + ", and that its volume is mounted."
            + " If another machine has the registry on its disk, join its"
            + " replicated log as a member; no other local storage can be shared. If the registry"
            + " is lost, run 'registrar snapshot restore --replace'. For a new, empty registry, use a new work"
            + " directory",
        null);
  }

  /** Refuses a registry that lacks anything that this machine has seen. */
  public void requireCovered(RegistryHeader header, long epoch, long version)
      throws UnfitRegistryException {
    if (isCovered(header, epoch, version)) {
      return;
    }
    LastSeen seen = last.orElseThrow();
    if (isMisnamed(header, seen)) {
      throw witness.backendMismatch(seen);
    }
    RegistryOrigin origin = header.source();
    String found;
    if (origin != null && header.succeeds(seen.registry())) {
      found =
          holds(header)
              + ", which replaces registry "
              + seen.registry()
              + " as it was at "
              + position(origin.version(), origin.epoch())
              + butSeen(seen)
              + ": the commits acknowledged in between would be lost; if the original still"
              + " exists, point this master to it; otherwise restore a later snapshot, or ";
    } else if (seen.registry().equals(header.registry())) {
      found =
          "the storage has been rolled back: it "
              + header
                  .history()
                  .contradicting(seen.loss(), seen.takeover())
                  .map(fork -> "went on with other commits after version " + fork.from() + ", and ")
                  .orElse("")
              + "is at "
              + position(version, epoch)
              + butSeen(seen)
              + "; check that the storage's settings and mounts do not lead to an old copy;"
              + " otherwise restore the newer storage, or ";
    } else if (witness.isSameBackend(seen)) {
      found =
          holds(header)
              + ", but this machine has seen registry "
              + seen.registry()
              + " (see "
              + witness.file()
              + "); point it to the right storage"
              + " and registry name"
              + ", and check that the work directory is this master's own,"
              + " or, only if that registry is lost for good, ";
    } else {
      found = witness.describeMismatch(seen) + ", or, only if they are lost for good, ";
    }
    throw new UnfitRegistryException(
        found
            + "accept the loss for all masters: run 'registrar accept-loss "
            + seen.loss()
            + "' once, with this master's storage, registry name and --work_dir while it is stopped, and start the masters again",
        null,
        seen.loss(),
        false);
  }

  private static String holds(RegistryHeader header) {
    return "the storage holds registry " + header.registry();
  }

  private String butSeen(LastSeen seen) {
    return ", but this machine has seen "
        + position(seen.version(), seen.epoch())
        + " (see "
        + witness.file()
        + ")";
  }

  private static String position(long version, long epoch) {
    return "version " + version + ", epoch " + epoch;
  }

  private boolean isCovered(RegistryHeader header, long epoch, long version) {
    return last.isEmpty()
        || (!isMisnamed(header, last.get())
            && header.covers(last.get().loss(), last.get().takeover(), epoch, version));
  }

  /** A registry keeps its id only within one backend. */
  private boolean isMisnamed(RegistryHeader header, LastSeen seen) {
    return seen.registry().equals(header.registry()) && !witness.isSameBackend(seen);
  }

  /** Records an active registry that has all that this machine has seen; ignores any other. */
  public void saw(RegistryHeader header, long epoch, long version, Denials denials)
      throws UnwritableWitnessException {
    if (header.state() == RegistryState.ACTIVE && isCovered(header, epoch, version)) {
      record(witness.lastSeen(header, epoch, version, storage), denials);
    }
  }

  /** A takeover must write the witness, also of a registry that has not changed for long. */
  public void requireWritable() throws UnwritableWitnessException {
    onDisk(
        Denials.RETRY,
        () -> {
          witness.rehearse();
          return true;
        });
  }

  /**
   * Records a move, so that this machine accepts only the moved registry in the target.
   *
   * @return what became of the witness, for a message
   */
  public String sawMove(RegistryHeader header, RegistrySuccessor there, long epoch, long version) {
    if (isCovered(header, epoch, version)) {
      return recordMove(there)
          ? witness.file() + " now points to the new location"
          : "first let this master run again with these settings, since "
              + witness.file()
              + " could not be updated";
    }
    LastSeen seen = last.orElseThrow();
    return seen.registry().equals(there.registry())
        ? witness.file() + " points to the new location"
        : "but " + witness.file() + " records another or a later registry: " + seen.loss();
  }

  private boolean recordMove(RegistrySuccessor there) {
    try {
      return record(LastSeen.of(there), Denials.RETRY);
    } catch (UnwritableWitnessException e) {
      Reports.add(() -> LOG.warn(e.getMessage()));
      return false;
    }
  }

  private boolean record(LastSeen now, Denials denials) throws UnwritableWitnessException {
    return last.equals(Optional.of(now)) || onDisk(denials, () -> witness.advance(last, now));
  }

  private boolean onDisk(Denials denials, HangGuard.Call<Boolean, IOException> write)
      throws UnwritableWitnessException {
    try {
      // Each attempt has its own guard, or a lasting denial would be taken for a hung disk.
      return denials.during(
          witness.file(),
          () ->
              new HangGuard<>(calls, hung -> new IOException("its disk hangs"))
                  .runOne("registrar-witness", CallSite.WITNESS, Duration.ZERO, write));
    } catch (IOException e) {
      throw new UnwritableWitnessException(witness.file(), e);
    }
  }
}
