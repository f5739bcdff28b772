package io.registrar.internal.registrar.move;

import io.registrar.Progress;
import io.registrar.Refusal;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.MoveCommit;
import io.registrar.internal.registrar.edit.SoleOperation;
import io.registrar.record.Records;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The step of a move during which writes are paused: it copies the remaining changes, makes the
 * source's final commit point to the target, and has the target activated after that commit.
 */
public final class MoveCutover implements SoleOperation<Integer> {
  private final MoveTarget target;
  private final String backend;
  private final String flags;
  private final long epoch;
  private final AtomicBoolean claimed = new AtomicBoolean();
  private volatile Optional<Duration> held = Optional.empty();

  /**
   * @param flags the target's, without secrets
   * @param epoch the source's
   */
  public MoveCutover(MoveTarget target, String backend, String flags, long epoch) {
    this.target = target;
    this.backend = backend;
    this.flags = flags;
    this.epoch = epoch;
  }

  @Override
  public Integer perform(Draft edit) throws Refusal {
    if (!claimed.compareAndSet(false, true)) {
      throw new Refusal(Refusal.Cause.CONFLICT, "the move was given up");
    }
    long begun = System.nanoTime();
    Records last = edit.records();
    try {
      target.bounded(() -> target.catchUp(last, Progress.NONE));
    } catch (StorageException e) {
      throw new Refusal(
          Refusal.Cause.CONFLICT,
          "the registry was not moved because the target failed: " + e.getMessage());
    }
    edit.commitMove(
        new MoveCommit(
            "to " + flags,
            target.successor(backend),
            version -> {
              target.bounded(() -> target.activate(epoch, version));
              held = Optional.of(Duration.ofNanos(System.nanoTime() - begun));
            }));
    return last.size();
  }

  /** Keeps it from running. Returns false if it has begun, and so needs the target to its end. */
  public boolean withdraw() {
    return claimed.compareAndSet(false, true);
  }

  /** How long writes were paused; empty unless the target was activated. */
  public Optional<Duration> held() {
    return held;
  }
}
