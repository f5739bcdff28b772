package io.registrar.campaign;

import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Violation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs the campaign's threads, and keeps the log of what happened when. Thread-safe. */
final class Schedule implements AutoCloseable {
  private final History history;
  private final PrintWriter log;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Deque<String> recent = new ArrayDeque<>();
  private volatile boolean closed;

  interface Task {
    void run() throws Exception;
  }

  Schedule(History history, Path file) throws IOException {
    this.history = history;
    log = new PrintWriter(Files.newBufferedWriter(file), true);
  }

  /** Adds a line, with the time of the processes' logs and that of the history. */
  synchronized void note(String text) {
    String line =
        String.format(
            Locale.ROOT,
            "%tT.%<tL %7.1f s  %s",
            LocalTime.now(ZoneOffset.UTC),
            history.now() / 1e6,
            text);
    log.println(line);
    recent.add(line);
    if (recent.size() > 40) {
      recent.remove();
    }
  }

  synchronized String recent() {
    return String.join("\n", recent);
  }

  CompletableFuture<Void> after(long millis) {
    return after(millis, () -> {});
  }

  /** A task that fails, fails the campaign. */
  CompletableFuture<Void> after(long millis, Task task) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            task.run();
          } catch (Exception | AssertionError e) {
            Violation violation = new Violation("a task of the campaign failed", e);
            violation.initCause(e);
            history.add(violation);
          }
        },
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, threads));
  }

  void every(long millis, Task task) {
    until(new CompletableFuture<>(), millis, task);
  }

  /** Repeats a task, with this pause after each time. Completes when its last run has ended. */
  CompletableFuture<Void> until(CompletableFuture<?> end, long millis, Task task) {
    return after(
        0,
        () -> {
          while (!closed && !end.isDone()) {
            task.run();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
          }
        });
  }

  @Override
  public void close() {
    closed = true;
    threads.shutdown();
    log.close();
  }
}
