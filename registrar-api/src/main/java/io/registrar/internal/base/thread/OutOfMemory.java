package io.registrar.internal.base.thread;

import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** For the few steps that a full heap must not cancel, such as giving up the lead. */
public final class OutOfMemory {
  private static final long PAUSE_NANOS = 100_000_000;

  // Dropped at the first failure. G1 allocates only in free regions, so this fills one of its own.
  private static volatile byte @Nullable [] reserve =
      new byte[(int) Math.min(16 << 20, Math.max(1 << 19, Runtime.getRuntime().maxMemory() >> 11))];

  private OutOfMemory() {}

  /**
   * A task that runs the step again for as long as it fails with {@link OutOfMemoryError}. Create
   * it in advance, since that takes memory too.
   */
  public static Runnable retrying(Runnable step) {
    return () -> retry(step);
  }

  /** Describes an unexpected failure, with the remedy if memory ran out. */
  public static String describe(Throwable fault) {
    return fault + (fault instanceof OutOfMemoryError ? remedy(fault) : "");
  }

  /** The JVM says only in its message which memory has run out; it does not translate that. */
  private static String remedy(Throwable fault) {
    String message = String.valueOf(fault.getMessage()).toLowerCase(Locale.ROOT);
    if (message.contains("direct buffer")) {
      return " (java's -XX:MaxDirectMemorySize limits direct memory)";
    }
    if (message.contains("metaspace")) {
      return " (java's -XX:MaxMetaspaceSize limits the memory for classes)";
    }
    if (message.contains("native thread")) {
      return " (the system's limits on threads or memory allow no further thread)";
    }
    return " (java's -Xmx sets the heap's size)";
  }

  private static void retry(Runnable step) {
    OutOfMemoryError last = null;
    for (int attempt = 1; ; attempt++) {
      try {
        if (attempt == 2) { // only once: logging may be what fails
          LoggerFactory.getLogger(OutOfMemory.class).error("out of memory; retrying", last);
        }
        step.run();
        return;
      } catch (OutOfMemoryError e) {
        last = e;
        if (reserve != null) {
          reserve = null;
        } else {
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      }
    }
  }
}
