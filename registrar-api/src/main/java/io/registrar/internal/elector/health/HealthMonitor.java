package io.registrar.internal.elector.health;

import io.registrar.RegistrarOptions;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.internal.elector.term.LateRuns;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallVerdict;
import io.registrar.internal.registrar.calls.CallWatcher;
import io.registrar.internal.registrar.calls.ForeignCall;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.leader.LeaderHealth;
import io.registrar.spi.DurationText;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Says whether a master is in order. To what its threads report, it adds the problems that the
 * affected thread cannot report itself, such as a blocked call.
 */
public final class HealthMonitor implements AutoCloseable {
  /** Less than a second, so that a change of the files shows within one. */
  private static final long FILES_EVERY_MILLIS = 800;

  private final ScheduledExecutorService timer = Daemons.scheduler(FileChecks.THREAD);

  private final CallWatcher watcher;
  private final LateRuns lateRuns;
  private final Duration storeTimeout;
  private final StandingCell standing;
  private final CurrentStorage storage;
  public final OtherApplication otherApplication;
  public final FileChecks files;
  public final List<Supplier<Optional<String>>> addedWarnings = new CopyOnWriteArrayList<>();

  /** The embedder's reasons to be out of order that have not been closed yet. */
  private final Collection<StandingEvent> declared = new ConcurrentLinkedQueue<>();

  public HealthMonitor(
      StandingCell standing, CurrentStorage storage, ForeignCalls calls, LateRuns lateRuns) {
    RegistrarOptions options = storage.placement().options();
    this.standing = standing;
    this.storage = storage;
    this.otherApplication =
        new OtherApplication(options.master(), storage.application, storage.copy);
    this.files = new FileChecks(storage.workDirectory, storage::open, calls);
    this.lateRuns = lateRuns;
    this.watcher = calls.watcher;
    this.storeTimeout = options.storeTimeout();
    addedWarnings.add(lateRuns::trouble);
    addedWarnings.add(storage.copy::migrationProgress);
    standing.completeWith(reported -> complete(withCopy(reported)));
  }

  public void start() {
    timer.scheduleWithFixedDelay(otherApplication::logIfNew, 1, 1, TimeUnit.SECONDS);
    timer.scheduleWithFixedDelay(
        OutOfMemory.retrying(files::begin),
        FILES_EVERY_MILLIS,
        FILES_EVERY_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  public Standing standing() {
    return standing.get();
  }

  public void report(StandingEvent event) {
    standing.report(event);
  }

  /** Adds the copy's version and age on demand, because they change too often to be reported. */
  private Standing withCopy(Standing reported) {
    return reported.phase() == Standing.Phase.LEADING
        ? reported
        : storage
            .copy
            .inspect(storage.placement().options().master())
            .map(reported::after)
            .orElse(reported);
  }

  public List<String> warnings() {
    return Stream.of(
            otherApplication.warning().stream(),
            watcher.warnings().stream(),
            addedWarnings.stream().flatMap(source -> source.get().stream()))
        .flatMap(warnings -> warnings)
        .toList();
  }

  public LeaderHealth health() {
    Standing now = askedStanding();
    LeaderHealth.State shown =
        switch (now.phase()) {
          case LEADING -> LeaderHealth.State.LEADING;
          case ENDED -> LeaderHealth.State.ENDED;
          case STANDING_BY, TAKING_OVER, STEPPING_DOWN -> LeaderHealth.State.STANDING_BY;
        };
    return new LeaderHealth(shown, now.trouble().map(Trouble::words).orElse(""));
  }

  /** Why listeners get no changes; empty if they do. */
  public String whyStale() {
    return askedStanding().againstFollowing().map(Trouble::words).orElse("");
  }

  /** Also refreshes the copy, because a storage without a feed is read only on demand. */
  public Standing askedStanding() {
    Standing now = standing();
    if (now.againstServing().isEmpty()) {
      storage.copy.refresh(Duration.ZERO);
    }
    return now;
  }

  /** Takes the master out of order for a reason of the embedder's, until the result is closed. */
  public Watch declare(String why) {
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
  private Standing complete(Standing reported) {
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
    now =
        otherApplication
            .objection()
            .map(StandingEvent.OtherApplication::new)
            .map(now::after)
            .orElse(now);
    return files.trouble().map(StandingEvent.FilesChanged::new).map(now::after).orElse(now);
  }

  private Trouble troubleOf(ForeignCall call) {
    if (call.place() == CallSite.CALLBACK) {
      return Trouble.Kind.CALLBACK_BLOCKED.of(CallVerdict.BLOCKED_AFTER.toSeconds() + " seconds");
    }
    return call.place() == CallSite.OPERATION && call.hasLasted(storeTimeout)
        ? Trouble.Kind.OPERATION_BLOCKED.of(DurationText.format(storeTimeout))
        : Trouble.Kind.CALL_BLOCKED.of(call.describe());
  }

  @Override
  public void close() {
    timer.shutdown();
    files.close();
  }
}
