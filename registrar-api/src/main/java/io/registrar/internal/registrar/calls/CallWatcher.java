package io.registrar.internal.registrar.calls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A master's one timer. It looks at every {@link CallSlot} ten times a second, and so learns how
 * long each call has lasted. The log, the warnings, the health, the limits and the stalls of expiry
 * all come from that. Thread-safe; no method blocks.
 *
 * <p>Nothing that runs on the timer may wait, or log: the log may be on a disk that hangs.
 */
public final class CallWatcher {
  public static final Duration PERIOD = Duration.ofMillis(100);

  /** A longer time between two looks is a pause of the whole process, and counts only so much. */
  private static final long LONGEST_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  final Set<CallSlot> slots = ConcurrentHashMap.newKeySet();
  final AtomicLong period = new AtomicLong();
  final CallReports reports = new CallReports();
  private final CallVerdict.Limits limits;
  private final Supplier<CallVerdict.Stage> stage;
  private volatile List<CallSlot> blocked = List.of(); // the oldest call first
  private long lookedAt;

  // The timer runs while anybody has a task on it.
  @GuardedBy("this")
  private @Nullable ScheduledExecutorService timer;

  private final Set<Future<?>> tasks = ConcurrentHashMap.newKeySet();

  public CallWatcher(CallVerdict.Limits limits, Supplier<CallVerdict.Stage> stage) {
    this.limits = limits;
    this.stage = stage;
  }

  /** Repeats a task on the timer, and keeps the timer looking, until the result is run. */
  public synchronized Runnable every(Duration pause, Runnable task) {
    ScheduledExecutorService running = timer == null ? startTimer() : timer;
    Future<?> repeated = repeat(running, pause, task);
    tasks.add(repeated);
    return () -> cancel(repeated, running);
  }

  /**
   * As {@link CompletableFuture#completeOnTimeout}, whose timer is shared with the application: one
   * blocked callback there stops all its timeouts.
   */
  public <T> CompletableFuture<T> completeAfter(
      Duration limit, CompletableFuture<T> future, T value) {
    if (!future.isDone()) {
      future.thenRun(every(limit.plusNanos(1), () -> future.complete(value))); // zero is no pause
    }
    return future;
  }

  @GuardedBy("this")
  private ScheduledExecutorService startTimer() {
    ScheduledExecutorService started = Daemons.scheduler("registrar-timer");
    lookedAt = System.nanoTime();
    var unused = repeat(started, PERIOD, () -> look(System.nanoTime())); // ends with the timer
    timer = started;
    return started;
  }

  private static Future<?> repeat(ScheduledExecutorService on, Duration pause, Runnable task) {
    return on.scheduleWithFixedDelay(
        OutOfMemory.retrying(task), pause.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  private synchronized void cancel(Future<?> task, ScheduledExecutorService on) {
    task.cancel(false);
    if (tasks.remove(task) && tasks.isEmpty()) {
      on.shutdown();
      timer = null;
    }
  }

  synchronized void look(long now) {
    Duration passed = Duration.ofNanos(Math.min(now - lookedAt, LONGEST_STEP_NANOS));
    lookedAt = now;
    for (CallSlot slot : slots) {
      ForeignCall call = slot.after(passed);
      CallVerdict verdict = call == null ? CallVerdict.FINE : judge(slot, call);
      slot.note(call, verdict);
      if (verdict != CallVerdict.FINE && !blocked.contains(slot)) {
        blocked = Stream.concat(blocked.stream(), Stream.of(slot)).toList();
      }
    }
    if (!blocked.isEmpty()) {
      blocked = blocked.stream().filter(slot -> blockedIn(slot) != null).toList();
      reports.update(blocked());
    }
  }

  private CallVerdict judge(CallSlot slot, ForeignCall call) {
    CallVerdict.Need need =
        slot.period == period.get() ? CallVerdict.Need.PRESENT : CallVerdict.Need.PAST;
    return CallVerdict.of(
        call, slot.isAwaited() ? CallVerdict.Need.AWAITED : need, stage.get(), limits);
  }

  private @Nullable ForeignCall blockedIn(CallSlot slot) {
    ForeignCall call = slot.call();
    return call != null && call.reported() && slots.contains(slot) ? call : null;
  }

  /** The calls that are blocked, the oldest first. */
  public List<ForeignCall> blocked() {
    return blocked.stream().map(this::blockedIn).filter(Objects::nonNull).toList();
  }

  /** The call that is most to blame, of those that take the master out of order now. */
  public Optional<ForeignCall> outOfOrder() {
    return blocked.isEmpty()
        ? Optional.empty()
        : from(CallVerdict.OUT_OF_ORDER).min(Comparator.comparing(ForeignCall::place));
  }

  /** A call beyond the operation limit on a thread that nobody awaits, and so nobody gives up. */
  public Optional<ForeignCall> beyondLimit() {
    return from(CallVerdict.GIVE_UP).filter(call -> !isAwaited(call.thread())).findFirst();
  }

  private boolean isAwaited(Thread thread) {
    return blocked.stream()
        .filter(slot -> slot.isAwaited() || slot.isGivenUp())
        .map(this::blockedIn)
        .anyMatch(call -> call != null && call.thread() == thread);
  }

  private Stream<ForeignCall> from(CallVerdict least) {
    return blocked.stream()
        .flatMap(
            slot ->
                Stream.ofNullable(blockedIn(slot))
                    .filter(call -> judge(slot, call).compareTo(least) >= 0));
  }

  /** What is blocked, and what has thrown within about the last minute. */
  public List<String> warnings() {
    return Stream.concat(blocked().stream().map(ForeignCall::describe).distinct(), reports.thrown())
        .map(words -> words + "; the log shows where")
        .toList();
  }

  /** The calls that have begun until now are no longer needed: the storage or the term is new. */
  public void beginPeriod() {
    period.incrementAndGet();
  }

  public boolean hasLimit() {
    return limits.operationLimit().isPresent();
  }
}
