package io.registrar;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Moves a registry to another storage, of any kind, while it is led.
 *
 * <p>The target is filled while commits go on. Then changes are held: the target gets the last of
 * them, the registry's last commit at its old place says that it has moved and where to, and the
 * target becomes active. So at any moment one of the two can be led at most. The registrar ends by
 * it; what waited is told that nothing was changed.
 *
 * <p>Repeat an interrupted move to finish it, or call {@link MovedRegistry#finish()} if the
 * registry says already that it has moved.
 */
public final class RegistryMove {
  /** The largest backlog at which changes are held for the final copy. */
  private static final int FEW = 500;

  private static final int MOST_ROUNDS = 20;

  private final Storage target;
  private final Place place;
  private final Progress progress;
  private final Duration timeout;

  /**
   * @param target where the registry goes, open
   * @param place how masters find it there
   * @param progress is told how far the target is filled
   * @param timeout how long one call to the target may take, more than zero
   */
  public RegistryMove(Storage target, Place place, Progress progress, Duration timeout) {
    this.target = target;
    this.place = place;
    this.progress = progress;
    this.timeout = timeout;
  }

  /**
   * How masters find a registry.
   *
   * @param backend the name of the storage provider
   * @param flags for people, all that a master is to be started with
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
   * @param registry the id that the registry has at its new place
   * @param records how many records it has
   * @param held how long changes were held: from then on no master led
   */
  public record Moved(String registry, long records, Duration held) {}

  /**
   * Moves a registry that is led by this process. Blocks; the registrar has ended on return.
   *
   * @throws StorageException if the target fails or is not empty; the registrar leads on
   * @throws RegistrarException if the last commit failed; {@link OutcomeUnknownException} if it is
   *     not known whether the registry has moved
   */
  public Moved run(Registrar registrar)
      throws StorageException, RegistrarException, InterruptedException {
    try (Snapshot source = registrar.snapshot();
        MoveTarget filled = MoveTarget.take(target, source, timeout)) {
      int rounds = 0;
      while (filled.follow(registrar.registry().records(), progress) > FEW) {
        if (++rounds == MOST_ROUNDS) {
          throw new IncompatibleException(
              "the target is slower than the changes that come in; move when there are fewer");
        }
      }
      filled.prove();
      return depart(registrar, filled);
    }
  }

  private Moved depart(Registrar registrar, MoveTarget filled)
      throws StorageException, RegistrarException, InterruptedException {
    AtomicLong held = new AtomicLong();
    AtomicLong arrived = new AtomicLong();
    long epoch = registrar.registry().epoch();
    Outcome<Integer> outcome =
        registrar.applyAndWait(
            edit -> {
              held.compareAndSet(0, System.nanoTime());
              try {
                filled.follow(edit.records(), Progress.NONE);
              } catch (StorageException e) {
                throw new Refusal(
                    Refusal.Cause.CONFLICT,
                    "the registry stays where it is, for the target fails: " + e.getMessage());
              }
              edit.depart(
                  new MoveCommit(
                      "to " + place.redactedFlags(),
                      filled.successor(place.backend()),
                      version -> {
                        filled.activate(epoch, version);
                        arrived.set(System.nanoTime());
                      }));
              return edit.records().size();
            },
            Principal.MASTER);
    if (outcome instanceof Outcome.Refused<Integer> refused) {
      throw new IncompatibleException(refused.reason());
    }
    if (arrived.get() == 0) {
      throw new IncompatibleException(
          "the registry has left its old place, and the target could not be made active: begin the"
              + " move again to finish it");
    }
    registrar.terminated().join(); // whoever asks now is told why, and not that it was closed
    registrar.close();
    return new Moved(
        filled.id(), registrar.registry().size(), Duration.ofNanos(arrived.get() - held.get()));
  }
}
