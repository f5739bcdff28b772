package io.registrar.tck.fault;

import io.registrar.tck.fault.internal.MachineTooBusy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Reads from {@code /proc} whether a process runs or is stopped. */
final class ProcessState {
  private static final long PAUSE_NANOS = 10_000_000;

  private ProcessState() {}

  /**
   * The state's letter. A failed read is repeated until the deadline.
   *
   * @throws FaultNotAvailable only if this system has no {@code /proc} at all
   */
  static char of(Process process, Path proc, Deadline deadline) {
    if (Files.notExists(proc.resolve("self"))) {
      throw new FaultNotAvailable("the state of a process cannot be read without " + proc);
    }
    Path file = proc.resolve(process.pid() + "/stat");
    while (true) {
      try {
        String status = Files.readString(file, StandardCharsets.ISO_8859_1);
        return status.charAt(status.lastIndexOf(')') + 2);
      } catch (IOException e) {
        if (!process.isAlive()) {
          throw new AssertionError(
              "process " + process.pid() + " has ended with status " + process.exitValue(), e);
        } else if (deadline.hasPassed()) {
          throw new MachineTooBusy(file + " could not be read (" + e + "); repeat the test");
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }
}
