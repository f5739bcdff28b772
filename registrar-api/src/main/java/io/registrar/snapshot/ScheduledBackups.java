package io.registrar.snapshot;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves periodic backups on its own thread, so that a full disk delays no commit. The time of the
 * last backup is stored in the registry, so the schedule survives a failover. Stops when its
 * registrar ends or it is closed.
 */
public final class ScheduledBackups implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);

  /** After a failure the next attempt comes sooner, for the cause may pass. */
  private static final Duration AGAIN_AFTER = Duration.ofMinutes(5);

  private static final Duration GIVEN_UP_WITHIN = Duration.ofSeconds(10);

  private final Registrar registrar;
  private final BackupOptions options;
  private final Clock clock;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "registrar-backups");
            thread.setDaemon(true);
            return thread;
          });

  private ScheduledBackups(Registrar registrar, BackupOptions options, Clock clock) {
    this.registrar = registrar;
    this.options = options;
    this.clock = clock;
  }

  /** Begins; the first backup is made at once if there was none within the interval. */
  public static ScheduledBackups start(Registrar registrar, BackupOptions options, Clock clock) {
    ScheduledBackups backups = new ScheduledBackups(registrar, options, clock);
    backups.later(backups.untilDue());
    registrar.terminated().thenRun(backups.timer::shutdownNow);
    return backups;
  }

  Duration untilDue() {
    Instant now = clock.instant();
    return LastBackup.of(registrar.registry())
        .map(last -> Duration.between(now, last.at().plus(options.interval())))
        .filter(left -> !left.isNegative())
        // A clock that was set back must not put the next one off for long.
        .map(left -> left.compareTo(options.interval()) > 0 ? options.interval() : left)
        .orElse(Duration.ZERO);
  }

  private void later(Duration delay) {
    try {
      timer.schedule(this::run, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("there are no more backups: this was closed", e);
    }
  }

  private void run() {
    Duration next =
        AGAIN_AFTER.compareTo(options.interval()) < 0 ? AGAIN_AFTER : options.interval();
    try {
      make();
      next = untilDue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | StorageException | RegistrarException | RuntimeException e) {
      if (!timer.isShutdown()) {
        LOG.error("no backup was made in {}; tried again in {}", options.directory(), next, e);
      }
    } finally {
      later(next);
    }
  }

  private void make()
      throws IOException, StorageException, RegistrarException, InterruptedException {
    Instant now = clock.instant();
    try (Snapshot snapshot = registrar.snapshot()) {
      String registry = SnapshotHeader.of(snapshot, now, Selection.ALL).registry();
      BackupDirectory directory = new BackupDirectory(options.directory(), registry);
      Path file = directory.next(now, registrar.registry().sizeBytes());
      SnapshotHeader saved = SnapshotFile.save(snapshot, file, SavePacer.yieldingTo(registrar));
      remember(new LastBackup(now, saved.version(), file.toString()));
      LOG.info("{} records at version {} are saved in {}", saved.records(), saved.version(), file);
      directory.keep(options.keep());
    }
  }

  private void remember(LastBackup made) throws RegistrarException, InterruptedException {
    Outcome<LastBackup> outcome =
        registrar.applyAndWait(
            edit -> {
              edit.put(LastBackup.TYPE, made);
              return made;
            },
            Principal.MASTER);
    if (outcome instanceof Outcome.Refused<LastBackup> refused) {
      throw new IllegalStateException("a backup cannot be remembered: " + refused.reason());
    }
  }

  /**
   * Stops the schedule and aborts a running backup, leaving no file. Waits up to 10 s for its
   * writes to stop. Idempotent.
   */
  @Override
  public void close() {
    timer.shutdownNow();
    try {
      if (!timer.awaitTermination(GIVEN_UP_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn("a backup in {} is still being given up", options.directory());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
