package io.registrar.example.master;

import io.registrar.Progress;
import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.internal.Sharing;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Capability;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Moves the registry and keeps this master running on the target. Thread-safe. */
@Singleton
public final class StorageSwitch {
  private final MasterStorage storage;
  private final MasterRole role;
  private final Duration timeout;
  private final AtomicReference<@Nullable Target> current = new AtomicReference<>();

  @Inject
  StorageSwitch(MasterStorage storage, MasterRole role, MasterFlags flags) {
    this.storage = storage;
    this.role = role;
    this.timeout = flags.storeTimeout();
  }

  /**
   * The result of a move.
   *
   * @param takeover how long this master needed to lead again; empty if it does not lead
   * @param sharing how the other masters can use the target
   */
  public record Result(RegistryMove.Moved moved, Optional<Duration> takeover, Sharing sharing) {}

  /** Blocks until this master leads the target, or for the store timeout after the move. */
  public Result move(StorageLocation location, RegistryMove.Place place, Progress progress)
      throws StorageException, RegistrarException, InterruptedException {
    LeaderElector elector =
        role.elector().orElseThrow(() -> new UnavailableException("this master is still starting"));
    Target target = new Target(location);
    if (!current.compareAndSet(null, target)) {
      throw new UnavailableException("another move is in progress");
    }
    try {
      RegistryMove.Moved moved = elector.move(target, place, progress);
      CompletableFuture<Optional<Duration>> takeover = target.takeover;
      elector.ended().thenRun(() -> takeover.complete(Optional.empty()));
      takeover.completeOnTimeout(Optional.empty(), timeout.toNanos(), TimeUnit.NANOSECONDS);
      return new Result(moved, takeover.join(), Sharing.of(Objects.requireNonNull(target.opened)));
    } finally {
      current.set(null);
    }
  }

  /** Refuses a target that would lose the registry. */
  public static void requireDurable(StorageLocation location, Storage opened)
      throws IncompatibleException {
    if (!opened.capabilities().contains(Capability.DURABLE)) {
      throw new IncompatibleException(
          "--registry=" + location.provider().name() + " is not durable");
    }
  }

  void stoppedLeading(LeaderEnd why) {
    Target target = current.get();
    if (target != null && why.hasMoved() && why.next() == LeaderEnd.Next.STANDS_BY) {
      target.switchedAt = OptionalLong.of(System.nanoTime());
      storage.switchTo(target.location, Objects.requireNonNull(target.opened));
    }
  }

  void startedLeading() {
    Target target = current.get();
    if (target != null && target.switchedAt.isPresent()) {
      long nanos = System.nanoTime() - target.switchedAt.getAsLong();
      target.takeover.complete(Optional.of(Duration.ofNanos(nanos)));
    }
  }

  /** Stays out of the status and the metrics until the registry has moved there. */
  private final class Target implements StorageSource {
    private final StorageLocation location;
    private final CompletableFuture<Optional<Duration>> takeover = new CompletableFuture<>();
    private volatile @Nullable Storage opened;
    private volatile OptionalLong switchedAt = OptionalLong.empty();

    Target(StorageLocation location) {
      this.location = location;
    }

    @Override
    public boolean mayHoldRegistry() {
      return location.provider().mayHoldRegistry(location.settings());
    }

    @Override
    public Storage open() throws StorageException {
      if (switchedAt.isPresent()) {
        return storage.open();
      }
      Storage first = storage.open(location);
      try {
        requireDurable(location, first);
      } catch (IncompatibleException e) {
        first.close();
        throw e;
      }
      opened = first;
      return first;
    }
  }
}
