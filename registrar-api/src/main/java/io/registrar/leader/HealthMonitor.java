package io.registrar.leader;

import io.registrar.internal.Daemons;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.calls.CallVerdict;
import io.registrar.internal.calls.CallWatcher;
import io.registrar.internal.calls.ForeignCall;
import io.registrar.internal.calls.Place;
import io.registrar.internal.standing.Standing;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.internal.standing.Trouble;
import io.registrar.spi.DurationText;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Detects problems that the affected thread cannot report itself, such as a blocked call. */
final class HealthMonitor implements AutoCloseable {
  /** Less than a second, so that a change of the files shows within one. */
  private static final long FILES_EVERY_MILLIS = 800;

  private final ScheduledExecutorService timer = Daemons.scheduler(FileChecks.THREAD);

  private final CallWatcher watcher;
  private final LateRuns lateRuns;
  private final Duration storeTimeout;
  final FileChecks files;

  /** The embedder's reasons to be out of order that have not been closed yet. */
  private final Collection<StandingEvent> declared = new ConcurrentLinkedQueue<>();

  HealthMonitor(CallWatcher watcher, LateRuns lateRuns, Duration storeTimeout, FileChecks files) {
    this.files = files;
    this.lateRuns = lateRuns;
    this.watcher = watcher;
    this.storeTimeout = storeTimeout;
  }

  void start(ElectorState state) {
    timer.scheduleWithFixedDelay(state.otherApplication::logIfNew, 1, 1, TimeUnit.SECONDS);
    timer.scheduleWithFixedDelay(
        OutOfMemory.retrying(files::begin),
        FILES_EVERY_MILLIS,
        FILES_EVERY_MILLIS,
        TimeUnit.MILLISECONDS);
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

  /** Adds blocked calls, declared troubles and changed files to the standing. Does not block. */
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
    return files.trouble().map(StandingEvent.FilesChanged::new).map(now::after).orElse(now);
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
    timer.shutdown();
    files.close();
  }
}
