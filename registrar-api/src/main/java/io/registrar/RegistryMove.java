package io.registrar;

import io.registrar.record.Records;
import io.registrar.spi.Capability;
import io.registrar.spi.DurationText;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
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
      return flags.replaceAll("://[^/]*@", "://...@");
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
   */
  public Moved run(Registrar registrar)
      throws StorageException, RegistrarException, InterruptedException {
    if (registrar.isDurable() && !target.capabilities().contains(Capability.DURABLE)) {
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

  private void release(MoveTarget filled) {
    try {
      bounded(filled::close);
    } catch (StorageException e) {
      LOG.warn("the session on the move's target stays open: {}", e.getMessage());
    }
  }

  /** Changes, or the end of the term, wait for this step, so a target that hangs is abandoned. */
  private void bounded(Step step) throws StorageException {
    HangGuard.<Boolean, StorageException>limit(
        "registrar-move",
        timeout,
        waited ->
            new UnavailableException("the target took longer than " + DurationText.format(waited)),
        () -> {
          step.run();
          return true;
        });
  }

  @FunctionalInterface
  private interface Step {
    void run() throws StorageException;
  }

  private Moved commitMove(Registrar registrar, MoveTarget filled)
      throws StorageException, RegistrarException, InterruptedException {
    AtomicLong held = new AtomicLong();
    AtomicLong activated = new AtomicLong();
    long epoch = registrar.registry().epoch();
    Outcome<Integer> outcome =
        registrar.applyAndWait(
            edit -> {
              held.compareAndSet(0, System.nanoTime());
              try {
                Records last = edit.records();
                bounded(() -> filled.catchUp(last, Progress.NONE));
              } catch (StorageException e) {
                throw new Refusal(
                    Refusal.Cause.CONFLICT,
                    "the registry was not moved because the target failed: " + e.getMessage());
              }
              edit.commitMove(
                  new MoveCommit(
                      "to " + place.redactedFlags(),
                      filled.successor(place.backend()),
                      version -> {
                        bounded(() -> filled.activate(epoch, version));
                        activated.set(System.nanoTime());
                      }));
              return edit.records().size();
            },
            Principal.MASTER);
    if (outcome instanceof Outcome.Refused<Integer> refused) {
      throw new IncompatibleException(refused.reason());
    }
    if (activated.get() == 0) {
      throw new IncompatibleException(
          "the source has committed the move, but the target could not be activated: run"
              + " the move again to finish it");
    }
    registrar.terminated().join(); // so callers see the move as the reason, not a close
    registrar.close();
    return new Moved(
        filled.id(), registrar.registry().size(), Duration.ofNanos(activated.get() - held.get()));
  }
}
