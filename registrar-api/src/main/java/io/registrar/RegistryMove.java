package io.registrar;

import io.registrar.internal.base.message.UrlSecrets;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.move.MoveCutover;
import io.registrar.internal.registrar.move.MoveTarget;
import io.registrar.spi.Capability;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] Moves a registry to another storage, of any kind, while it is led.
 *
 * <p>The target is filled while commits continue. Then writes are paused: the target receives the
 * remaining changes, the source's final commit points to the target, and the target becomes active.
 * At most one of the two can be led at any time. The registrar then terminates, and queued
 * operations fail without effect.
 *
 * <p>Repeat an interrupted move to finish it, or call {@link MovedRegistry#finish()} if the source
 * is already marked as moved.
 */
public final class RegistryMove {
  private static final Logger LOG = LoggerFactory.getLogger(RegistryMove.class);

  /** The largest backlog at which changes are held for the final copy. */
  private static final int MAX_FINAL_BACKLOG = 500;

  private static final int MAX_ROUNDS = 20;

  private final Storage target;
  private final Place place;
  private final Progress progress;
  private final Duration timeout;

  /**
   * @param target the open target storage
   * @param place the target's location
   * @param progress receives the number of records copied
   * @param timeout how long one call to the target may take, more than zero
   */
  public RegistryMove(Storage target, Place place, Progress progress, Duration timeout) {
    this.target = target;
    this.place = place;
    this.progress = progress;
    this.timeout = timeout;
  }

  /**
   * A registry's location.
   *
   * @param backend the name of the storage provider
   * @param flags the flags that a master needs to use it, for display to operators
   */
  public record Place(String backend, String flags) {
    /**
     * The flags without credentials in URLs, for text that is stored, logged or sent to clients.
     */
    String redactedFlags() {
      return UrlSecrets.hiddenIn(flags);
    }
  }

  /**
   * The result of a move.
   *
   * @param registry the registry's id in the target
   * @param records how many records it has
   * @param held how long writes were paused; no master led after that
   */
  public record Moved(String registry, long records, Duration held) {}

  /**
   * Moves a registry that is led by this process. Blocks; the registrar has ended on return.
   *
   * @throws StorageException if the target fails, is not empty, or is not durable although the
   *     source is; the registrar keeps leading
   * @throws RegistrarException if the last commit failed; {@link OutcomeUnknownException} if it is
   *     not known whether the registry has moved
   * @throws InterruptedException if interrupted before writes are paused; the registrar keeps
   *     leading. After that, the move goes on and the thread stays interrupted
   * @throws IllegalStateException if called from one of the registrar's callbacks or operations
   */
  public Moved run(Registrar registrar)
      throws StorageException, RegistrarException, InterruptedException {
    LeadingRegistrar real = LeadingRegistrar.of(registrar);
    real.requireMayMove();
    if (real.isDurable() && !target.capabilities().contains(Capability.DURABLE)) {
      throw new IncompatibleException(
          "the storage '" + place.backend() + "' is not durable, so the registry would be lost");
    }
    MoveTarget filled;
    try (Snapshot source = registrar.snapshot()) {
      filled = MoveTarget.take(target, source, timeout);
    }
    try {
      int rounds = 0;
      while (filled.catchUp(registrar.registry().records(), progress) > MAX_FINAL_BACKLOG) {
        if (++rounds == MAX_ROUNDS) {
          throw new IncompatibleException(
              "the target cannot keep up with incoming changes; retry the move under lower"
                  + " load");
        }
      }
      filled.verify();
      return commitMove(registrar, filled);
    } finally {
      release(filled);
    }
  }

  private static void release(MoveTarget filled) {
    try {
      filled.bounded(filled::close);
    } catch (StorageException e) {
      LOG.warn("the session on the move's target stays open: {}", e.getMessage());
    }
  }

  private Moved commitMove(Registrar registrar, MoveTarget filled)
      throws StorageException, RegistrarException, InterruptedException {
    MoveCutover last =
        new MoveCutover(
            filled, place.backend(), place.redactedFlags(), registrar.registry().epoch());
    if (perform(last, registrar) instanceof Outcome.Refused<Integer> refused) {
      throw new IncompatibleException(refused.reason());
    }
    registrar.terminated().join(); // so callers see the move as the reason, not a close
    Optional<Duration> held = last.held();
    if (held.isEmpty()) {
      throw new IncompatibleException(
          "the source has committed the move, but the target could not be activated: run"
              + " the move again to finish it");
    }
    registrar.close();
    return new Moved(filled.id(), registrar.registry().size(), held.get());
  }

  /** The target is released on return, so the last copy must by then be over or withdrawn. */
  private static Outcome<Integer> perform(MoveCutover last, Registrar registrar)
      throws RegistrarException, InterruptedException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedException("interrupted before the last copy; nothing has moved");
    }
    CompletableFuture<Outcome<Integer>> outcome = registrar.apply(last, Principal.MASTER);
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return LeadingRegistrar.await(outcome);
        } catch (InterruptedException e) {
          if (last.withdraw()) {
            throw e;
          }
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
