package io.registrar.shedlock;

import static java.time.Duration.ofMinutes;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import io.registrar.testing.SettableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/** One process on shared memory, whose clocks, upkeep and next commit the test controls. */
final class LockInstance implements AutoCloseable {
  static final Duration PATIENCE = ofMinutes(1);

  enum Fate {
    STORED,
    STORED_WITHOUT_ANSWER,
    LOST_WITHOUT_ANSWER,
    ANSWERED_A_MINUTE_LATE
  }

  final SettableClock wall = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
  final AtomicReference<Fate> nextCommit = new AtomicReference<>(Fate.STORED);
  final LeaderElector elector;
  final LockCountdown countdown;
  private final AtomicLong millis;
  private final LockDesk desk;

  /** The origin of a monotonic clock is arbitrary, and its readings may wrap around. */
  LockInstance(SharedMemory memory, Path work, AtomicLong millis, long origin) {
    this.millis = millis;
    elector =
        LeaderElector.on("memory", work, () -> withFates(memory.open()))
            .options(it -> it.clock(wall))
            .start();
    countdown = new LockCountdown(() -> origin + millis.get() * 1_000_000, this::timeOfDay);
    desk = new LockDesk(elector, countdown, PATIENCE);
  }

  Optional<SimpleLock> lock(String name, Duration atMost, Duration atLeast) {
    return desk.lock(new LockConfiguration(wall.instant(), name, atMost, atLeast));
  }

  /** It runs with the test's time, and {@link #wall} adds its steps. */
  Instant timeOfDay() {
    return wall.instant().plusMillis(millis.get());
  }

  boolean leads() {
    return elector.registrar().filter(it -> !it.hasTerminated()).isPresent();
  }

  /** The upkeep, once the copy has caught up. */
  void look() throws Exception {
    elector.current(PATIENCE);
    new LockUpkeep(elector, countdown, desk).run();
  }

  int records() throws Exception {
    return elector.current(PATIENCE).count(StoredLock.TYPE);
  }

  private Storage withFates(Storage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        return withFates(super.acquire(owner, floor, timeout));
      }
    };
  }

  private StorageSession withFates(StorageSession session) {
    return new ForwardingSession(session) {
      @Override
      public long commit(Batch batch, Duration timeout) throws StorageException {
        Fate fate = nextCommit.getAndSet(Fate.STORED);
        long version = fate == Fate.LOST_WITHOUT_ANSWER ? 0 : super.commit(batch, timeout);
        if (fate == Fate.ANSWERED_A_MINUTE_LATE) {
          millis.addAndGet(60_000);
        } else if (fate != Fate.STORED) {
          throw new CommitUnknownException("the answer was lost");
        }
        return version;
      }
    };
  }

  /** As a process that dies, it waits for no run. */
  @Override
  public void close() {
    desk.runs.close(Duration.ZERO);
    elector.close();
  }
}
