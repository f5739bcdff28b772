package io.registrar.snapshot;

import io.registrar.Progress;
import io.registrar.Registrar;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * [For embedders] Slows a save down while a registrar commits: a save at full speed takes processor
 * time that the commits need. Pass it to {@link SnapshotFile#save} as the progress, and the save
 * pauses for two thirds of the time. Use one instance per save.
 *
 * <p>While a million records are saved from LevelDB, a caller keeps about nine tenths of its rate
 * of writes, and the save needs under 2 MB of heap ({@code SaveCostTest}).
 */
public final class SavePacer implements Progress {
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long PAUSE_NANOS = 2 * WORK_NANOS;

  private final LongSupplier version;
  private final LongSupplier nanoTime;
  private final LongConsumer pause;
  private long seenVersion;
  private long workingSince;

  SavePacer(LongSupplier version, LongSupplier nanoTime, LongConsumer pause) {
    this.version = version;
    this.nanoTime = nanoTime;
    this.pause = pause;
    this.seenVersion = version.getAsLong();
    this.workingSince = nanoTime.getAsLong();
  }

  /** A pacer that pauses only while this registrar is committing. */
  public static Progress yieldingTo(Registrar registrar) {
    return new SavePacer(
        () -> registrar.registry().version(), System::nanoTime, LockSupport::parkNanos);
  }

  @Override
  public void reached(long done, long all) {
    if (nanoTime.getAsLong() - workingSince < WORK_NANOS) {
      return;
    }
    long latest = version.getAsLong();
    if (latest != seenVersion) {
      seenVersion = latest;
      pause.accept(PAUSE_NANOS);
    }
    workingSince = nanoTime.getAsLong();
  }
}
