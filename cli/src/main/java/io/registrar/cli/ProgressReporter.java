package io.registrar.cli;

import io.registrar.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/** [Internal] Prints progress every few seconds, so short tasks print nothing. */
public final class ProgressReporter implements Progress {
  private static final long EVERY_NANOS = Duration.ofSeconds(5).toNanos();

  private final PrintWriter out;
  private final String done;
  private long lastPrinted = System.nanoTime();

  /**
   * @param done the verb for the message, such as {@code saved}
   */
  public ProgressReporter(PrintWriter out, String done) {
    this.out = out;
    this.done = done;
  }

  @Override
  public void reached(long records, long all) {
    long now = System.nanoTime();
    if (now - lastPrinted >= EVERY_NANOS) {
      lastPrinted = now;
      out.println(String.format(Locale.ROOT, "%s %,d of %,d records", done, records, all));
    }
  }
}
