package io.registrar.tck.fault.internal;

import io.registrar.internal.base.thread.Daemons;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * [Internal] Tells a starved machine from a slow storage, by a probe that needs nothing of the
 * storage: how late it wakes, and on Linux how many threads wait for a processor. The probe runs
 * from the first use until the JVM ends, so that no test sees a thread or a file come or go.
 */
public final class MachineLoad implements CallWatch {
  private static final LoadSamples SAMPLES = new LoadSamples(System.nanoTime());

  static {
    Daemons.start("tck-load", MachineLoad::probe);
  }

  private final long began = System.nanoTime();
  private final long lostBefore = SAMPLES.lostUntil(began);

  private MachineLoad() {}

  /** Watches the machine from now on. */
  public static MachineLoad watch() {
    return new MachineLoad();
  }

  @Override
  public CallTime timeOf(String call, Duration limit) {
    long now = System.nanoTime();
    long lost = Math.max(0, SAMPLES.lostUntil(now) - lostBefore);
    return new CallTime(call, limit, Duration.ofNanos(now - began), Duration.ofNanos(lost));
  }

  @Override
  public Optional<String> starvation() {
    return SAMPLES.starvation(began, System.nanoTime());
  }

  /** The starvation that may have caused this failure; empty if the storage is to blame. */
  public Optional<String> excuse(Throwable failure) {
    return TooLate.explains(failure) ? starvation() : Optional.empty();
  }

  private static void probe() {
    try (RandomAccessFile stat = new RandomAccessFile("/proc/stat", "r")) {
      byte[] buffer = new byte[1 << 17];
      while (true) {
        stat.seek(0);
        int length = Math.max(0, stat.read(buffer));
        sample(crowd(new String(buffer, 0, length, StandardCharsets.ISO_8859_1)));
      }
    } catch (IOException | NumberFormatException notLinux) {
      while (true) {
        sample(0);
      }
    }
  }

  private static void sample(double crowd) {
    SAMPLES.add(System.nanoTime(), crowd);
    LockSupport.parkNanos(LoadSamples.PERIOD_NANOS);
  }

  /** Both numbers are the host's, so their ratio is right in a container too. */
  static double crowd(String stat) {
    List<String> lines = stat.lines().toList();
    long processors =
        lines.stream().filter(line -> line.startsWith("cpu") && !line.startsWith("cpu ")).count();
    return lines.stream()
        .filter(line -> line.startsWith("procs_running "))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
        .map(running -> running / Math.max(1, processors))
        .sum();
  }
}
