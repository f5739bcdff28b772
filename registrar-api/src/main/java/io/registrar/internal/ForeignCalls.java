package io.registrar.internal;

import io.registrar.internal.ForeignCall.Place;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One master's calls of code that is not ours: an embedder's, or a storage's. It logs the stack of
 * each that blocks, and remembers which are blocked and which have lately thrown. It decides
 * nothing; the elector and the recovery ask it. Thread-safe.
 */
public final class ForeignCalls {
  /** A call counts as blocked once it has exceeded the time that it is allowed by this much. */
  private static final long BLOCKED_SECONDS = 5;

  private static final long REMINDER_SECONDS = 60;
  private static final Logger LOG = LoggerFactory.getLogger(ForeignCalls.class);

  private final Set<ForeignCall> running = ConcurrentHashMap.newKeySet();
  private final Map<Place, Failure> failures = new ConcurrentSkipListMap<>();
  private final List<ForeignCall> blocked = new CopyOnWriteArrayList<>();
  private final AtomicLong period = new AtomicLong();
  private final AtomicBoolean checked = new AtomicBoolean();

  private record Failure(String type, Deadline forgotten) {}

  /** Begins a call on this thread that must not block. */
  public ForeignCall enter(Place place) {
    return enter(place, Thread.currentThread(), Duration.ZERO);
  }

  /**
   * Begins to watch a call.
   *
   * @param allowed its timeout
   */
  public ForeignCall enter(Place place, Thread thread, Duration allowed) {
    ForeignCall call = new ForeignCall(running, place, thread, period.get(), allowed);
    running.add(call);
    return call;
  }

  /** Makes a call that must not block. What it throws is noted, and passed on. */
  public void run(Place place, Runnable call) {
    run(place, Duration.ZERO, call);
  }

  public void run(Place place, Duration allowed, Runnable call) {
    make(
        place,
        allowed,
        () -> {
          call.run();
          return true;
        });
  }

  /** Makes a call with a timeout. An unchecked exception is noted, and passed on. */
  public <T, X extends Exception> T make(Place place, Duration allowed, HangGuard.Call<T, X> call)
      throws X {
    try (ForeignCall watched = enter(place, Thread.currentThread(), allowed)) {
      return call.make();
    } catch (RuntimeException | Error e) {
      threw(place, e);
      throw e;
    }
  }

  /**
   * Notes a failure, which the caller logs. Its message is not kept, since it may quote a record.
   */
  public void threw(Place place, Throwable failure) {
    Deadline forgotten = Deadline.after(Duration.ofSeconds(REMINDER_SECONDS + BLOCKED_SECONDS));
    failures.put(place, new Failure(failure.getClass().getName(), forgotten));
  }

  /** Calls that have begun until now no longer count as {@linkplain #isRecent recent}. */
  public void beginPeriod() {
    period.incrementAndGet();
  }

  public boolean isRecent(ForeignCall call) {
    return call.period == period.get();
  }

  /** Has this timer make the checks, unless another does. */
  public void checkOn(ScheduledExecutorService timer) {
    if (checked.compareAndSet(false, true)) {
      timer.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
    }
  }

  private synchronized void check() {
    for (ForeignCall call : running) {
      call.seconds++;
      if (!call.thread.isAlive()) {
        call.close();
      } else if (call.blocked
          ? call.seconds - call.loggedAt >= REMINDER_SECONDS
          : call.seconds - BLOCKED_SECONDS >= call.allowedSeconds) {
        report(call);
      }
    }
    for (ForeignCall call : blocked) {
      if (!running.contains(call)) {
        blocked.remove(call);
        LOG.info("the call of {} that was blocked has returned", call.place);
      }
    }
  }

  /** Several threads may be stuck in one place, and the stacks of the first three are enough. */
  private void report(ForeignCall call) {
    if (!call.blocked) {
      call.blocked = true;
      blocked.add(call);
    }
    call.loggedAt = call.seconds;
    if (blocked.stream().filter(it -> it.place == call.place).limit(3).anyMatch(call::equals)) {
      LOG.warn(call.describe(), ForeignCall.where(call.thread, call.seconds));
    }
  }

  /**
   * A recent call of the embedder's that has lasted for this limit. It counts as blocked from now.
   */
  public Optional<ForeignCall> beyond(Duration limit) {
    Optional<ForeignCall> found =
        running.stream()
            .filter(it -> it.place != Place.STORAGE && it.place != Place.ELECTION)
            .filter(it -> isRecent(it) && it.hasLasted(limit))
            .findFirst();
    found.ifPresent(this::reportOnce);
    return found;
  }

  private synchronized void reportOnce(ForeignCall call) {
    if (!call.blocked) {
      report(call);
    }
  }

  /** Takes over a writer that its registrar has given up. It is watched until its thread ends. */
  public void givenUp(Thread writer, long seconds) {
    givenUp(Place.OPERATION, writer, seconds);
  }

  /** Takes over a blocked thread of a registrar that has ended, and watches it until it ends. */
  public synchronized void givenUp(Place place, Thread thread, long seconds) {
    ForeignCall call = on(thread).orElseGet(() -> enter(place, thread, Duration.ZERO));
    call.seconds = seconds;
    if (!call.blocked) {
      call.blocked = true;
      call.loggedAt = seconds;
      blocked.add(call);
    }
  }

  /** A call that this thread is in. */
  public Optional<ForeignCall> on(Thread thread) {
    return running.stream().filter(it -> it.thread == thread).findFirst();
  }

  /** The calls that are blocked, the oldest first. Does not block. */
  public List<ForeignCall> blocked() {
    return blocked.isEmpty() ? List.of() : blocked.stream().filter(running::contains).toList();
  }

  /** What is blocked, and what has thrown within about the last minute. */
  public List<String> warnings() {
    Stream<String> thrown =
        failures.entrySet().stream()
            .filter(it -> !it.getValue().forgotten.hasPassed())
            .map(it -> it.getKey() + " has thrown " + it.getValue().type);
    return Stream.concat(blocked().stream().map(ForeignCall::describe).distinct(), thrown)
        .map(words -> words + "; the log shows where")
        .toList();
  }
}
