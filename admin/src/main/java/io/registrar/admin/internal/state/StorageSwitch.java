package io.registrar.admin.internal.state;

import io.registrar.Progress;
import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.internal.Sharing;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.internal.ElectorTap;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Moves the registry and keeps this master running on the target. Thread-safe. */
public final class StorageSwitch {
  private final Leader leader;
  private final Lock moving = new ReentrantLock();

  public StorageSwitch(Leader leader) {
    this.leader = leader;
  }

  /**
   * The result of a move.
   *
   * @param takeover how long this master needed to lead again; empty if it does not lead
   * @param sharing how the other masters can use the target
   */
  public record Result(RegistryMove.Moved moved, Optional<Duration> takeover, Sharing sharing) {}

  /** Blocks until this master leads the target, or for the store timeout after the move. */
  public Result move(Destination target, Progress progress)
      throws StorageException, RegistrarException, InterruptedException {
    LeaderElector elector = leader.elector().orElseThrow();
    ElectorTap tap = elector.tap();
    if (!moving.tryLock()) {
      throw new UnavailableException("another move is in progress");
    }
    try {
      CompletableFuture<Void> nextTerm = leader.nextTerm();
      RegistryMove.Moved moved = elector.move(target, target.place(), progress);
      CompletableFuture.anyOf(nextTerm, elector.ended())
          .completeOnTimeout(false, tap.options().storeTimeout().toNanos(), TimeUnit.NANOSECONDS)
          .join();
      Optional<Duration> takeover = leader.registrar().map(leads -> tap.terms().lastGap());
      return new Result(moved, takeover, target.sharing());
    } finally {
      moving.unlock();
    }
  }
}
