package io.registrar.internal.elector.storage;

import io.registrar.Progress;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryMove;
import io.registrar.Witness;
import io.registrar.internal.base.backend.ReplaceableServer;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.internal.registrar.witness.LastSeen;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.WitnessDirectory;
import io.registrar.internal.registrar.witness.WitnessFile;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Capability;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Election;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open storage, with the options to lead it.
 *
 * @param election empty if the storage has none
 */
public record OpenStorage(Storage storage, RegistrarOptions options, Optional<Election> election)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpenStorage.class);

  private static final long LINGER_MILLIS = 1_000;

  /**
   * Checks the witness and opens the storage, so that wrong flags create nothing and a rolled-back
   * engine is refused before the election. A registry that may have moved here is validated later,
   * by its header.
   *
   * @param remembered the {@link #forReopening} of the storage that this one replaces, or empty
   */
  public static OpenStorage open(
      StorageSource source,
      RegistrarOptions options,
      WitnessDirectory directory,
      Map<String, Long> remembered)
      throws StorageException, UnfitRegistryException {
    Optional<WitnessFile> witness = options.witness().map(it -> new WitnessFile(it, directory));
    Optional<String> other = witness.isPresent() ? witness.get().otherBackend() : Optional.empty();
    boolean mayHaveMoved = other.isPresent() && source.mayHoldRegistry();
    if (mayHaveMoved) {
      LOG.warn(
          "this machine has seen the registry in '{}'; checking whether it has moved to '{}'",
          other.get(),
          options.witness().map(Witness::backend).orElse(""));
    }
    Optional<LastSeen> seen =
        witness.isEmpty() || mayHaveMoved ? Optional.empty() : witness.get().lastInThisBackend();
    if (source instanceof NamedStorage named && directory.another().isEmpty()) {
      named.makeWorkDirectory();
    }
    // First, so that a volume that is mounted while the storage opens is not taken for its own.
    options.witness().ifPresent(directory::open);
    Storage storage =
        source instanceof NamedStorage named ? named.open(options.fetchTimeout()) : source.open();
    return of(storage, options, seen, remembered);
  }

  /** Opens the target of a move, which the witness cannot know yet. */
  public static OpenStorage openTarget(StorageSource source, RegistrarOptions options)
      throws StorageException {
    source.checkTarget();
    return of(source.open(), options, Optional.empty(), Map.of());
  }

  private static OpenStorage of(
      Storage storage,
      RegistrarOptions options,
      Optional<LastSeen> seen,
      Map<String, Long> remembered)
      throws StorageException {
    try {
      if (!remembered.isEmpty()) {
        storage.recall(remembered);
      }
      seen.ifPresent(last -> storage.recall(last.remembered()));
      boolean elects = storage.capabilities().contains(Capability.ELECTION);
      return new OpenStorage(
          storage, options, elects ? Optional.of(storage.election()) : Optional.empty());
    } catch (StorageException | RuntimeException | Error e) {
      storage.close();
      throw e;
    }
  }

  /**
   * Returns the state to pass to the reopened storage, since the witness may be absent or stale.
   */
  public Map<String, Long> forReopening() {
    Map<String, Long> remembered = new HashMap<>(storage.toRemember());
    if (!remembered.isEmpty()) {
      remembered.put(ReplaceableServer.STILL_RUNNING, 1L);
    }
    return Map.copyOf(remembered);
  }

  /** Prepares a move into this storage. */
  public RegistryMove moveHere(RegistryMove.Place place, Progress progress) {
    return new RegistryMove(storage, place, progress, options.storeTimeout());
  }

  /** Whether the records are on other machines, so that opening it again needs no local file. */
  public boolean isRemote() {
    return election.isPresent() && members().isEmpty();
  }

  /** Whether only this process can have it open. A server without an election is not such. */
  public boolean isExclusive() {
    return election.isEmpty() && !storage.capabilities().contains(Capability.SHARED);
  }

  /** Whether no other master could lead it, or keeps its records. May block briefly. */
  public boolean hasOneMaster() {
    return election.isEmpty() || members().filter(all -> all.members().size() == 1).isPresent();
  }

  public Optional<MembershipAdmin> members() {
    return storage.membershipAdmin();
  }

  /**
   * Whether it can fail between two calls with no lease to lose, as the only replica of a log can.
   */
  public boolean canFailUnnoticed() {
    return members().isPresent() && isExclusive();
  }

  /**
   * Whether it has failed for good. Blocks. Unlike a confirmation, this holds up no write, and ends
   * no term if the disk is only slow.
   */
  public boolean mustBeReopened() {
    try {
      StoredRegistry.head(storage, options.storeTimeout());
      return false;
    } catch (StorageException | RuntimeException | OutOfMemoryError e) {
      LOG.debug("the storage of an idle leader cannot be read", e);
      return e instanceof ClosedException;
    }
  }

  /** A replica stays up briefly: its peers may need it to learn of the commit that says "moved". */
  public void closeAfterMove() {
    try {
      if (storage.membershipAdmin().isPresent()) {
        Thread.sleep(LINGER_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    storage.close();
  }
}
