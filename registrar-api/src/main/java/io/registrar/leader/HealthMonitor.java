package io.registrar.leader;

import io.registrar.internal.Daemons;
import io.registrar.internal.DeduplicatedWarning;
import io.registrar.internal.LocalFiles;
import io.registrar.internal.calls.CallVerdict;
import io.registrar.internal.calls.CallWatcher;
import io.registrar.internal.calls.ForeignCall;
import io.registrar.internal.calls.Place;
import io.registrar.internal.standing.Standing;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.internal.standing.Trouble;
import io.registrar.spi.DurationText;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects problems that the affected thread cannot report itself, such as a blocked call. */
final class HealthMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

  private final ScheduledExecutorService disk = Daemons.scheduler("leader-file-check");
  private final DeduplicatedWarning deletion = new DeduplicatedWarning(LOG);
  private final CallWatcher watcher;
  private final LateRuns lateRuns;
  private final Duration storeTimeout;

  /** The open storage's file that the last check found deleted; empty if it found none. */
  private volatile Optional<Path> deleted = Optional.empty();

  /** The embedder's reasons to be out of order that have not been closed yet. */
  private final Collection<StandingEvent> declared = new ConcurrentLinkedQueue<>();

  HealthMonitor(CallWatcher watcher, LateRuns lateRuns, Duration storeTimeout) {
    this.lateRuns = lateRuns;
    this.watcher = watcher;
    this.storeTimeout = storeTimeout;
  }

  void start(ElectorState state) {
    disk.scheduleWithFixedDelay(state.otherApplication::logIfNew, 1, 1, TimeUnit.SECONDS);
    disk.scheduleWithFixedDelay(() -> checkFiles(state), 1, 1, TimeUnit.SECONDS);
  }

  /** Runs on a thread of its own, because a hung disk may block it. */
  private void checkFiles(ElectorState state) {
    Optional<OpenStorage> open = state.storage();
    Optional<Path> found =
        open.isPresent() && open.get().storage() instanceof LocalFiles files
            ? files.deletedFile()
            : Optional.empty();
    deleted = found.filter(file -> state.storage().equals(open));
    deleted.ifPresentOrElse(
        file ->
            deletion.warn(
                "this master is out of order",
                Trouble.Kind.FILE_DELETED.of(file.toString()).words()),
        deletion::reset);
  }

  /** Takes the master out of order for a reason of the embedder's, until the result is closed. */
  Watch declare(String why) {
    StandingEvent event = new StandingEvent.Declared(Objects.requireNonNull(why, "why"));
    AtomicBoolean open = new AtomicBoolean(true);
    declared.add(event);
    return () -> {
      if (open.getAndSet(false)) {
        declared.remove(event);
      }
    };
  }

  /** Adds blocked calls, declared troubles and deleted files to the standing. Does not block. */
  Standing complete(Standing reported) {
    Standing now =
        watcher
            .outOfOrder()
            .map(call -> reported.after(new StandingEvent.CallBlocked(troubleOf(call))))
            .orElse(reported);
    now =
        lateRuns
            .trouble()
            .map(Trouble.Kind.LATE_RUN::of)
            .map(StandingEvent.CallBlocked::new)
            .map(now::after)
            .orElse(now);
    for (StandingEvent event : declared) {
      now = now.after(event);
    }
    Optional<Path> file = deleted;
    return file.isPresent() ? now.after(new StandingEvent.FileDeleted(file.get())) : now;
  }

  private Trouble troubleOf(ForeignCall call) {
    if (call.place() == Place.CALLBACK) {
      return Trouble.Kind.CALLBACK_BLOCKED.of(CallVerdict.BLOCKED_AFTER.toSeconds() + " seconds");
    }
    return call.place() == Place.OPERATION && call.hasLasted(storeTimeout)
        ? Trouble.Kind.OPERATION_BLOCKED.of(DurationText.format(storeTimeout))
        : Trouble.Kind.CALL_BLOCKED.of(call.describe());
  }

  @Override
  public void close() {
    disk.shutdown();
  }
}
