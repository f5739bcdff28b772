package io.registrar.example.master.http;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits client-triggered warnings to one per minute, and counts the rest. Thread-safe. */
final class ThrottledWarnings {
  private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  private final Logger log;
  private final AtomicLong next = new AtomicLong(System.nanoTime());
  private final AtomicLong suppressed = new AtomicLong();

  ThrottledWarnings(Class<?> source) {
    this.log = LoggerFactory.getLogger(source);
  }

  void warn(String message) {
    long due = next.get();
    long now = System.nanoTime();
    if (now - due >= 0 && next.compareAndSet(due, now + PAUSE_NANOS)) {
      long others = suppressed.getAndSet(0);
      log.warn("{}{}", message, others == 0 ? "" : " (and " + others + " suppressed earlier)");
    } else {
      suppressed.incrementAndGet();
    }
  }
}
