package io.registrar.tck;

import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * [Internal] A process that opens, uses and closes a storage a hundred times, or for ten seconds
 * where that is slow, and prints {@code ok} if that has left no more threads and files than the
 * first times did. The same must then hold for {@link AbandonedOpens}. It is a separate process so
 * that no unrelated threads and files are counted.
 *
 * @hidden
 */
public final class OpenAndClose {
  private static final int FIRST = 5;
  private static final int CYCLES = 100;

  /** Enough to detect a thread or file leaked on every fifth close. */
  private static final int LEAST_CYCLES = 20;

  private static final Duration LONGEST = Duration.ofSeconds(10);

  private static final int LEAST_ABANDONED = 8;
  private static final Duration ABANDONING = Duration.ofMillis(500);

  /** Threads that were told to end may need a moment. */
  private static final Duration SETTLED = Duration.ofSeconds(30);

  /** Resources unchanged for this long after the last close count as leaked. */
  private static final Duration STILL = Duration.ofSeconds(3);

  private final StorageTarget target;

  private OpenAndClose(StorageTarget target) {
    this.target = target;
  }

  /**
   * Opens and closes one registry.
   *
   * @param arguments a target, as {@link StorageTarget} writes it
   */
  public static void main(String[] arguments) throws Exception {
    OpenAndClose cycles = new OpenAndClose(StorageTarget.fromArguments(List.of(arguments)));
    for (int i = 0; i < FIRST; i++) {
      cycles.openAndUse(i);
    }
    ProcessResources before = ProcessResources.now();
    Deadline enough = Deadline.after(LONGEST);
    int done = 0;
    while (done < CYCLES && (done < LEAST_CYCLES || !enough.hasPassed())) {
      cycles.openAndUse(done++);
    }
    requireNoMoreThan(before, done + " cycles");
    cycles.abandonOpens();
    System.out.println("ok");
    // The engine's process-wide threads must not keep this process alive.
    Runtime.getRuntime().halt(0);
  }

  private void abandonOpens() throws IOException {
    AbandonedOpens opens = new AbandonedOpens();
    // A client may start a process-wide thread at its first interrupt or its first timeout.
    opens.round(0, target);
    opens.round(1, target);
    ProcessResources before = ProcessResources.now();
    String name = target.registry().text();
    String stem = name.substring(Math.max(0, name.length() - 56));
    Deadline enough = Deadline.after(ABANDONING);
    int done = 0;
    for (; done < CYCLES && (done < LEAST_ABANDONED || !enough.hasPassed()); done++) {
      // Creating a registry has steps of its own.
      opens.round(done, done % 5 == 2 ? target.named(stem + "-" + done) : target);
    }
    requireNoMoreThan(before, done + " opens that were interrupted or timed out");
  }

  private static void requireNoMoreThan(ProcessResources before, String done) throws IOException {
    ProcessResources after = settled(before);
    if (!after.within(before)) {
      throw new AssertionError("before: " + before + "\nafter " + done + ": " + after);
    }
  }

  /** Waits until resource use is back at the baseline or stops changing, and returns it. */
  static ProcessResources settled(ProcessResources before) throws IOException {
    Deadline settled = Deadline.after(SETTLED);
    Deadline still = Deadline.after(STILL);
    ProcessResources after = ProcessResources.now();
    while (!after.within(before) && !settled.hasPassed() && !still.hasPassed()) {
      LockSupport.parkNanos(10_000_000);
      ProcessResources now = ProcessResources.now();
      if (!now.equals(after)) {
        still = Deadline.after(STILL);
      }
      after = now;
    }
    return after;
  }

  private void openAndUse(int i) throws StorageException {
    try (Storage storage = target.openSteadily()) {
      StorageSession session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
      session.snapshot().next();
      session.snapshot().close();
      RegistryUnderTest.commit(session, Samples.put("a" + i, "x"));
      // Left open on purpose: the storage's close ends the session and the snapshot too.
      storage.read(RegistryUnderTest.timeout()).next();
    }
  }
}
