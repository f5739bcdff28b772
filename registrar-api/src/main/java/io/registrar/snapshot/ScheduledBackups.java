package io.registrar.snapshot;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] Saves periodic backups on its own thread, so that a full disk delays no commit.
 * The time of the last backup is stored in the registry, so the schedule survives a failover. Stops
 * when its registrar ends or it is closed.
 */
public final class ScheduledBackups implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);

  /** A failed backup is retried sooner, because the cause may be transient. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

  /** The clocks of two masters may differ by this much without either being wrong. */
  private static final Duration SKEW = Duration.ofMinutes(1);

  private static final Duration CONFIRM_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(10);

  private final Registrar registrar;
  private final BackupOptions options;
  private final Clock clock;
  private Duration next = Duration.ZERO; // confined to the timer
  private final ScheduledExecutorService timer = Daemons.scheduler("registrar-backups");

  private final Runnable scheduleNext = OutOfMemory.retrying(() -> schedule(this.next));

  private ScheduledBackups(Registrar registrar, BackupOptions options, Clock clock) {
    this.registrar = registrar;
    this.options = options;
    this.clock = clock;
  }

  /**
   * Starts the schedule; the first backup is made at once if there was none within the interval.
   */
  public static ScheduledBackups start(Registrar registrar, BackupOptions options, Clock clock) {
    ScheduledBackups backups = new ScheduledBackups(registrar, options, clock);
    backups.schedule(backups.untilDue());
    registrar.terminated().thenRun(backups.timer::shutdownNow);
    return backups;
  }

  Duration untilDue() {
    Instant now = registrar.ages().corrected(clock.instant());
    return LastBackup.of(registrar.registry())
        .map(last -> Duration.between(last.at(), now))
        // A time in the future hides how old the backup is, from the schedule and from alerts.
        .filter(age -> age.compareTo(SKEW.negated()) > 0 && age.compareTo(options.interval()) < 0)
        .map(age -> age.isNegative() ? options.interval() : options.interval().minus(age))
        .orElse(Duration.ZERO);
  }

  private void schedule(Duration delay) {
    try {
      timer.schedule(this::run, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("not scheduling another backup: the scheduler was closed", e);
    }
  }

  private void run() {
    next = RETRY_DELAY.compareTo(options.interval()) < 0 ? RETRY_DELAY : options.interval();
    try {
      backUp();
      next = untilDue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | StorageException | RegistrarException | RuntimeException | Error e) {
      if (!timer.isShutdown()) {
        LOG.error("the backup in {} failed; retrying in {}", options.directory(), next, e);
      }
    } finally {
      scheduleNext.run();
    }
  }

  private void backUp()
      throws IOException, StorageException, RegistrarException, InterruptedException {
    Instant now = registrar.ages().corrected(clock.instant());
    try (Snapshot snapshot = registrar.snapshot()) {
      String registry = SnapshotHeader.of(snapshot, now, Selection.ALL).registry();
      BackupDirectory directory = new BackupDirectory(options.directory(), registry);
      deleteLeftovers(directory);
      Path file = directory.next(now, registrar.registry().sizeBytes());
      SnapshotHeader saved = SnapshotFile.save(snapshot, file, SavePacer.yieldingTo(registrar));
      // Listed before the commit, which proves that none of these files is a later leader's.
      Map<Path, Long> earlier = directory.before(file);
      OvertakenBackups order =
          OvertakenBackups.among(earlier, saved.version(), registrar.registry());
      List<Path> surplus =
          order.oldestFirst(earlier).subList(0, Math.max(0, earlier.size() + 1 - options.keep()));
      recordBackup(new LastBackup(now, saved.version(), file.toString()), order);
      LOG.info("{} records at version {} are saved in {}", saved.records(), saved.version(), file);
      for (Path old : surplus) {
        Denials.RETRY.deleteIfExists(old);
      }
    }
  }

  /**
   * Runs before a backup, because what killed masters have left may take the room that it needs. A
   * failure here does not stop that backup.
   */
  private void deleteLeftovers(BackupDirectory directory) throws InterruptedException {
    try {
      List<Path> leftovers = directory.partial();
      if (!leftovers.isEmpty()) {
        // Leading after the listing proves that no later leader is writing one of these files.
        registrar.confirmLeadership(CONFIRM_TIMEOUT);
        leftovers.forEach(ScheduledBackups::deleteLeftover);
      }
    } catch (IOException | RegistrarException e) {
      LOG.debug("incomplete files in {} are left to the next backup", options.directory(), e);
    }
  }

  private static void deleteLeftover(Path file) {
    try {
      Denials.RETRY.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("cannot delete the incomplete backup {}; delete it by hand: {}", file, e.toString());
    }
  }

  private void recordBackup(LastBackup made, OvertakenBackups order)
      throws RegistrarException, InterruptedException {
    boolean readable = LastBackup.of(registrar.registry()).isPresent();
    Outcome<LastBackup> outcome =
        registrar.applyAndWait(
            edit -> {
              if (!readable) { // a put decodes the record that it replaces
                edit.remove(LastBackup.TYPE, LastBackup.TYPE.keyOf(made).id());
              }
              edit.put(LastBackup.TYPE, made);
              order.writeTo(edit);
              return made;
            },
            Principal.MASTER);
    if (outcome instanceof Outcome.Refused<LastBackup> refused) {
      throw new IllegalStateException(
          "the backup cannot be recorded in the registry: " + refused.reason());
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
      if (!timer.awaitTermination(ABORT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn("an aborted backup in {} has not stopped yet", options.directory());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
