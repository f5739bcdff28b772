package io.registrar.leader;

import io.registrar.RegistrarOptions;
import io.registrar.internal.Daemons;
import io.registrar.internal.DeduplicatedWarning;
import io.registrar.internal.ForeignCall;
import io.registrar.internal.ForeignCall.Place;
import io.registrar.internal.ForeignCalls;
import io.registrar.internal.LocalFiles;
import io.registrar.internal.outcome.Callbacks;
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
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the troubles that no thread can report of itself: calls that have blocked, and files that
 * have been deleted. It ends a term that such a call holds up beyond the operation limit.
 */
final class HealthMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

  /** A standby makes no such calls, so it is not harmed by one that is stuck since a term. */
  private static final Set<Place> ONLY_IN_A_TERM =
      Set.of(Place.OPERATION, Place.CALLBACK, Place.STAMP, Place.FAILOVER_LISTENER);

  /** This delay lets the registrar end a stuck writer first, since its message is more precise. */
  private static final Duration AFTER_THE_REGISTRAR = Duration.ofSeconds(2);

  private final ScheduledExecutorService timer = Daemons.scheduler("leader-monitor");
  private final ScheduledExecutorService disk = Daemons.scheduler("leader-file-check");
  private final DeduplicatedWarning deletion = new DeduplicatedWarning(LOG);
  private final ForeignCalls calls;
  private final RegistrarOptions options;
  private volatile Optional<Path> deleted = Optional.empty();
  private final Collection<StandingEvent> declared = new ConcurrentLinkedQueue<>();
  private long callbackBlockedSeconds;

  HealthMonitor(ForeignCalls calls, RegistrarOptions options) {
    this.calls = calls;
    this.options = options;
  }

  /**
   * @param endTerm ends the term that is under way, if any, for this reason
   */
  void start(ElectorState state, Consumer<String> endTerm) {
    calls.checkOn(timer);
    timer.scheduleWithFixedDelay(state.otherApplication::logIfNew, 1, 1, TimeUnit.SECONDS);
    options
        .operationLimit()
        .ifPresent(
            limit ->
                timer.scheduleWithFixedDelay(
                    () -> beyond(limit, state.standing()).ifPresent(endTerm),
                    1,
                    1,
                    TimeUnit.SECONDS));
    disk.scheduleWithFixedDelay(() -> checkFiles(state), 1, 1, TimeUnit.SECONDS);
  }

  private Optional<String> beyond(Duration limit, Standing now) {
    boolean callback = now.has(Trouble.Kind.CALLBACK_BLOCKED);
    callbackBlockedSeconds = callback ? callbackBlockedSeconds + 1 : Callbacks.BLOCKED_SECONDS;
    if (now.phase() != Standing.Phase.LEADING) {
      return Optional.empty();
    }
    Optional<String> what =
        callback && Duration.ofSeconds(callbackBlockedSeconds).compareTo(limit) > 0
            ? Optional.of("a callback on an outcome's future has not returned")
            : calls.beyond(limit.plus(AFTER_THE_REGISTRAR)).map(ForeignCall::describe);
    return what.map(
        it ->
            it
                + " within the operation limit of "
                + DurationText.format(limit)
                + "; the log shows where it is stuck");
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
    Standing now = reported;
    for (ForeignCall call : calls.blocked()) {
      if (keepsFromServing(call, reported.phase())) {
        now = now.after(new StandingEvent.CallBlocked(call.describe()));
        break;
      }
    }
    for (StandingEvent event : declared) {
      now = now.after(event);
    }
    Optional<Path> file = deleted;
    return file.isPresent() ? now.after(new StandingEvent.FileDeleted(file.get())) : now;
  }

  /**
   * A call that began before the last takeover or opening blocks no thread that is still needed.
   * Observers are the exception: each takeover calls them, so a stuck one would probably block it.
   */
  private boolean keepsFromServing(ForeignCall call, Standing.Phase phase) {
    if (phase == Standing.Phase.LEADING) {
      return calls.isRecent(call) && call.hasLasted(options.storeTimeout());
    }
    return call.place() == Place.OBSERVER
        || (calls.isRecent(call) && !ONLY_IN_A_TERM.contains(call.place()));
  }

  @Override
  public void close() {
    timer.shutdown();
    disk.shutdown();
  }
}
