package io.registrar.tck;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.history.PatientOpen;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Detects a restart behind a pooler or gateway by reading continuously until it is over. */
final class RestartProbe {
  /** The shortest gap between reads that counts as a restart. */
  private static final long OUTAGE_NANOS = Duration.ofMillis(50).toNanos();

  private RestartProbe() {}

  /** Whether a read failed, and the longest gap between replies. */
  private record Reads(boolean failed, long longestGapNanos) {}

  /**
   * Restarts the engine, and answers whether a reader has noticed.
   *
   * @throws MachineTooBusy if the reader only waited, and the machine may be why
   */
  static boolean disturbsReads(Faults.RestartableEngine engine, StorageTarget target)
      throws Exception {
    MachineLoad load = MachineLoad.watch();
    try (Storage storage = PatientOpen.of(target)) {
      RegistryUnderTest.read(new RetryingStorage(storage, CommitTrail.of(target)));
      AtomicBoolean over = new AtomicBoolean();
      long began = System.nanoTime();
      FutureTask<Reads> reader = new FutureTask<>(() -> readUntil(over, storage, began));
      Daemons.start("tck-restart-probe", reader);
      long restarting = System.nanoTime();
      try {
        engine.restart();
      } finally {
        over.set(true);
      }
      long took = System.nanoTime() - restarting;
      Reads reads = reader.get();
      boolean waited = Math.min(took, reads.longestGapNanos()) >= OUTAGE_NANOS;
      Optional<String> starvation = load.starvation();
      if (!reads.failed() && waited && starvation.isPresent()) {
        throw new MachineTooBusy(
            starvation.get() + ", and no restart ended a connection or a read; repeat the test");
      }
      return reads.failed() || waited;
    }
  }

  /** Reads until stopped. The last read starts after the restart, to detect a dead connection. */
  private static Reads readUntil(AtomicBoolean over, Storage storage, long began) {
    long answered = began;
    long longest = 0;
    for (boolean last = false; !last; LockSupport.parkNanos(1_000_000)) {
      last = over.get();
      try {
        RegistryContents.drain(storage.read(RegistryUnderTest.timeout()));
      } catch (StorageException noticed) {
        return new Reads(true, longest);
      }
      long now = System.nanoTime();
      longest = Math.max(longest, now - answered);
      answered = now;
    }
    return new Reads(false, longest);
  }
}
